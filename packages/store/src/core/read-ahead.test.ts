import { expect, test } from 'vitest';
import { readAhead } from './read-ahead.ts';

async function* source(fetched, failAt) {
  for (const n of [1, 2, 3]) {
    if (n === failAt) throw new Error(`batch ${n} failed`);
    fetched.push(n);
    yield n;
  }
}

test('items keep their order, and the next one is fetched while one is used', async () => {
  const [fetched, seen] = [[], []];
  for await (const n of readAhead(source(fetched))) seen.push([n, fetched.at(-1)]);
  expect(seen).toEqual([
    [1, 2],
    [2, 3],
    [3, 3],
  ]);
});

test('a failed fetch reaches the consumer', async () => {
  await expect(Array.fromAsync(readAhead(source([], 2)))).rejects.toThrow('batch 2 failed');
});
