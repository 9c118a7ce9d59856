import { expect, test } from 'vitest';
import { untilSettled } from './until-settled.ts';

test.each([
  ['nothing is refused', [0], 1],
  ['the parents arrive with the next round', [3, 0], 2],
  ['that round meets other late parents', [3, 1, 0], 3],
  ['the rows are orphans', [3, 3], 2],
  ['the source never rests', [1, 2, 3, 4, 5, 6], 5],
])('rounds when %s', async (_, refusedAfter, expected) => {
  let rounds = 0;
  const round = async () => ({ applied: 1, lagMs: ++rounds });
  const total = await untilSettled(round, async () => refusedAfter[rounds - 1] ?? 0);
  expect([rounds, total]).toEqual([expected, { applied: expected, lagMs: 1 }]);
});
