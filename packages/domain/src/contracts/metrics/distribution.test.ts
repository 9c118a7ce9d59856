import { expect, test } from 'vitest';
import { distribution } from './distribution.ts';

test('the most first, equal ones by name, each with what it makes together with those before it', () => {
  expect(distribution(['stock', 'gl', 'stock', 'bom', 'udi', 'stock'])).toEqual([
    { key: 'stock', count: 3, pct: 50, upTo: 50 },
    { key: 'bom', count: 1, pct: 16.666, upTo: 66.666 },
    { key: 'gl', count: 1, pct: 16.666, upTo: 83.333 },
    { key: 'udi', count: 1, pct: 16.666, upTo: 100 },
  ]);
});

test('nothing has no shares', () => {
  expect(distribution([])).toEqual([]);
});
