import { expect, test } from 'vitest';
import { percentOf } from './percent.ts';

test.each([
  [16, 20, 80],
  [0, 7, 0],
  [7, 7, 100],
  [1, 3, 33.333],
  [2, 3, 66.666],
  [999_996, 1_000_000, 99.999],
  [999_999, 1_000_000, 99.999],
  [29, 100, 29],
  [57, 100, 57],
  [0, 0, null],
])('%i of %i is %s', (part, whole, percent) => {
  expect(percentOf(part, whole)).toBe(percent);
});
