import { expect, test } from 'vitest';
import { chartsOf } from './templates.ts';

const mapped = [
  { id: 'sales-amount', dimensions: [] },
  { id: 'stock-accuracy', dimensions: [] },
];
const namesOf = (id) => chartsOf(id, mapped).map(({ metric, kind }) => `${metric} ${kind}`);

test('a template shows only what is mapped, and the default shows all of it', () => {
  expect(namesOf('management')).toEqual([
    'sales-amount number',
    'sales-amount column',
    'stock-accuracy number',
  ]);
  expect(namesOf('warehouse')).toEqual(['stock-accuracy number', 'stock-accuracy line']);
});
