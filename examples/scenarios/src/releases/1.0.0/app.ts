import type { Release } from '../../erp/release.ts';

export const release: Release = {
  version: '1.0.0',
  tables: ['item', 'stock', 'movement'],
  where: (place) => ({ place }),
  functions: {
    'stock is what was booked': `
      SELECT item_no, lot FROM (SELECT item_no, place, lot, sum(qty) AS booked FROM movement GROUP BY 1, 2, 3) m
      FULL JOIN stock USING (item_no, place, lot) WHERE qty IS DISTINCT FROM booked`,
  },
};
