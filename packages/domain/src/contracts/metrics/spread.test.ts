import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { spreadOf } from './spread.ts';

test.each([
  [[], { count: 0, mean: null, median: null, p90: null }],
  [[7], { count: 1, mean: 7, median: 7, p90: 7 }],
  [[4, 1], { count: 2, mean: 2, median: 1, p90: 4 }],
  [[10, 1, 2, 3, 4, 5, 6, 7, 8, 9], { count: 10, mean: 5, median: 5, p90: 9 }],
  [[0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 99], { count: 11, mean: 9, median: 0, p90: 0 }],
])('of %j', (values, spread) => {
  expect(spreadOf(values)).toEqual(spread);
});

test('a percentile is one of the values, and so many do not exceed it', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(), { minLength: 1 }), (values) => {
      const { median, p90 } = spreadOf(values);
      for (const [percent, value] of [
        [50, median],
        [90, p90],
      ] as const) {
        expect(values).toContain(value);
        const within = values.filter((one) => one <= (value ?? -1)).length;
        expect(within * 100).toBeGreaterThanOrEqual(values.length * percent);
        const below = values.filter((one) => one < (value ?? -1)).length;
        expect(below * 100).toBeLessThan(values.length * percent);
      }
    }),
  );
});
