import { bareDatabase } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { openClient } from './client.ts';
import { leaseRowsFairly } from './queue.ts';

/** `counts`: rows per tenant. The rows of the first tenant are the oldest. */
const queueOf = async (counts: Record<string, number>) => {
  const client = openClient(bareDatabase(), { serverSelectionTimeoutMs: 3_000, maxPoolSize: 4 });
  onTestFinished(() => client.close());
  const rows = client.db().collection('queue');
  await rows.insertMany(
    Object.entries(counts)
      .flatMap(([tenant, length]) => Array.from({ length }, (_, i) => ({ _id: `${tenant}${i}`, tenant })))
      .map((row, dueAt) => ({ ...row, state: 'queued', dueAt })),
  );
  return async (now: number, limit: number) =>
    (await leaseRowsFairly(rows, now, 1_000, limit)).map(({ _id }) => _id);
};

test('a tenant’s row does not wait behind another tenant’s backlog', async () => {
  const lease = await queueOf({ a: 500, b: 1 });
  const first = await lease(600, 6);
  expect([first.slice(0, 2).sort(), first.slice(2)]).toEqual([
    ['a0', 'b0'],
    ['a1', 'a2'],
  ]);
  expect(await lease(600, 4)).toEqual(['a3', 'a4', 'a5', 'a6']);
});

test('with more tenants than the limit, each row is leased once until its lease ends', async () => {
  const lease = await queueOf({ a: 2, b: 2, c: 2 });
  const leased = [];
  while (leased.length < 6) leased.push(...(await Promise.all([lease(10, 2), lease(10, 2)])).flat());
  expect(leased.sort()).toEqual(['a0', 'a1', 'b0', 'b1', 'c0', 'c1']);
  expect(await lease(1_009, 9)).toEqual([]);
  expect(await lease(1_010, 9)).toHaveLength(6);
});
