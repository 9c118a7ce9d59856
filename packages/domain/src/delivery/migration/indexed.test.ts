import { expect, test } from 'vitest';
import { indexedBy } from './indexed.ts';

test.each([9, 300])('each match among %i items is found once, in order', (length) => {
  const find = indexedBy((n) => [`${n}`, `${n >> 1}`]);
  const list = Array.from({ length }, (_, i) => i);
  expect(['0', '3', 'x'].map((key) => find(list, key))).toEqual([[0, 1], [3, 6, 7], []]);
});
