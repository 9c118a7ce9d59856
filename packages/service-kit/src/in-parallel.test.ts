import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { inParallel } from './in-parallel.ts';

test('at most `max` items run at once, and the results keep their order', async () => {
  let [running, peak] = [0, 0];
  const results = await inParallel([9, 1, 5, 2], 2, async (ms) => {
    peak = Math.max(peak, ++running);
    await sleep(ms);
    running -= 1;
    return ms;
  });
  expect({ results, peak }).toEqual({ results: [9, 1, 5, 2], peak: 2 });
});

test('a failure drops the queued items', async () => {
  const started = [];
  const run = inParallel([1, 2, 3, 4, 5], 1, async (item) => {
    started.push(item);
    await sleep(1);
    throw new Error('cancelled');
  });
  await expect(run).rejects.toThrow('cancelled');
  await sleep(20);
  expect(started).not.toContain(3);
});
