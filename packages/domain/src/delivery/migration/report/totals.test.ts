import { expect, test } from 'vitest';
import { compareTotal, type TotalRows } from './totals.ts';

const compare = (source: TotalRows, target: TotalRows) =>
  compareTotal(
    { id: 'stock', title: { zh: '库存', en: 'Stock' }, source: '', target: '' },
    { source, target },
  );

test('amounts are compared by exact value, and a missing group counts as zero', () => {
  expect(
    compare(
      [
        ['a', '0.1'],
        ['a', '2e-1'],
        ['b', '0'],
      ],
      [['a', '0.300']],
    ).verdict,
  ).toBe('passed');
  expect(compare([['9007199254740993']], [['9007199254740992']]).sum?.difference).toBe('-1');
  expect(compare([[null, '1']], [['null', '1']])).toMatchObject({
    verdict: 'failed',
    differing: 2,
    sum: { difference: '0' },
  });
});

test('a difference beyond the listed groups is found and comes first', () => {
  const rows = Array.from({ length: 600 }, (_, i) => [`${i}`, '1']);
  const total = compare([...rows, ['z', '2']], rows);
  expect(total).toMatchObject({ verdict: 'failed', groups: 601, sum: { source: '602' } });
  expect(total.rows).toHaveLength(500);
  expect(total.rows[0]).toEqual({ group: ['z'], source: '2', target: null, difference: '-2' });
});

test('results that cannot be compared are inconclusive', () => {
  expect(compare([['NaN']], [['NaN']]).verdict).toBe('inconclusive');
  expect(compare([['a', '0']], [['0']]).verdict).toBe('inconclusive');
});
