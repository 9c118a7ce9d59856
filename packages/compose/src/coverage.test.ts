import { expect, test } from 'vitest';
import { coveredText } from './coverage.ts';

const day = 86_400_000;

test.each([
  [99.95, 88 * day, '99.95 %, measured on 88 of 92 days'],
  [100, 82 * day, 'Inconclusive, measured on 82 of 92 days'],
  [100, 20_000, 'Inconclusive, measured for 20 s of 92 d'],
  [86.182, 420_000, 'Inconclusive, 86.182 %, measured for 7 min of 92 d'],
  [null, 0, 'Not measured'],
])('%s percent from %i ms of a quarter', (value, measured, text) => {
  expect(coveredText({ value, coverage: { of: 'time', measured, whole: 92 * day } }, 'en')).toBe(text);
});
