import type { Release } from '../../erp/release.ts';

export const release: Release = {
  version: '1.2.0',
  tables: ['item', 'lot', 'stock', 'movement'],
  where: (place) => {
    const [warehouse = '', shelf = ''] = place.split('-');
    return { warehouse, shelf };
  },
  functions: {
    'every place has warehouse and shelf': `SELECT lot FROM movement WHERE warehouse = '' OR shelf = ''`,
  },
};
