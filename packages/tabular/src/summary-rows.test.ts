import { expect, test } from 'vitest';
import { isTotalIn, totalLikelihood } from './summary-rows.ts';

test('a cell of a million characters that begins like a total is data', () => {
  const cell = `合计x${'-'.repeat(1_000_000)}x`;
  expect(isTotalIn([cell, '1'], () => true)).toBe(false);
  expect(totalLikelihood([cell, '1'], ['安泰', '1'])).toBeUndefined();
});
