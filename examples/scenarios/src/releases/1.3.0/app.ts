import { setTimeout as rest } from 'node:timers/promises';
import type { Release } from '../../erp/release.ts';

export const release: Release = {
  version: '1.3.0',
  tables: ['item', 'lot', 'stock', 'movement', 'total'],
  where: (place) => {
    const [warehouse = '', shelf = ''] = place.split('-');
    return { warehouse, shelf };
  },
  start: async (faults) => {
    if (faults.includes('slow-start')) await rest(3_600_000);
  },
  functions: {
    'totals are those of the stock': `
      SELECT item_no FROM total LEFT JOIN (SELECT item_no, sum(qty) AS held FROM stock GROUP BY 1) s USING (item_no)
      WHERE qty <> coalesce(held, 0)`,
  },
};
