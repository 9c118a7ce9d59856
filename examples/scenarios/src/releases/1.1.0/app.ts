import type { Release } from '../../erp/release.ts';

export const release: Release = {
  version: '1.1.0',
  tables: ['item', 'lot', 'stock', 'movement'],
  where: (place) => ({ place }),
  functions: {
    'every lot expires': `
      SELECT lot FROM movement LEFT JOIN lot USING (item_no, lot) WHERE expires_on IS NULL`,
  },
};
