import { expect, test } from 'vitest';
import { linear, niceTicks, pathOf } from './scale.ts';

test('ticks are round and cover the values, also where all are equal', () => {
  expect(niceTicks(0, 93)).toEqual([0, 25, 50, 75, 100]);
  expect(niceTicks(99.62, 100)).toEqual([99.6, 99.7, 99.8, 99.9, 100]);
  expect(niceTicks(0, 0)).toEqual([0, 0.25]);
});

test('a missing value breaks the line', () => {
  const same = linear([0, 1], [0, 1]);
  const points = [1, 2, null, 4].map((value, at) => ({ at, value }));
  expect(pathOf(points, same, same)).toBe('M0.0 1.0h0L1.0 2.0M3.0 4.0h0');
});
