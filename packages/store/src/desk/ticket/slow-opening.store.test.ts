/** An opening whose commit takes so long that live boards have read past its position. */
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { expect, onTestFinished, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { transactor } from '../../core/transaction.ts';
import { flushCache } from './flush-cache.ts';
import { knownContracts } from './known-contracts.ts';
import { openTicket } from './open.ts';
import { settled } from './position.ts';

const scope: Scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
const start = Date.parse('2026-01-05T09:00:00+08:00');
const commitMs = 1_000;

/** Opens two tickets at once on a store where each commit takes a second, and which may fail right after it. */
const openSlowly = async ({ failsAfterwards = false } = {}) => {
  const uri = freshDatabase();
  const clock = { now: start };
  const now = () => clock.now;
  const store = openStore({ uri, now });
  const client = new mongoose.mongo.MongoClient(uri);
  onTestFinished(async () => {
    await Promise.all([store.close(), client.close()]);
  });
  await store.ensureIndexes();
  const slow: StoreContext = {
    rows: collectionsOf(client.db()),
    now,
    transact: async (work) => {
      const result = await transactor(client)(work);
      clock.now += commitMs;
      return result;
    },
  };
  if (failsAfterwards)
    slow.rows.tickets.updateMany = () =>
      Promise.reject(new mongoose.mongo.MongoNetworkError('connection reset'));
  const open = openTicket(slow, { contractOf: knownContracts(slow) }, flushCache());
  const outcomes = await Promise.all(
    [1_001, 1_002].map((number) => {
      const { record, event } = aTicket({ tenant: scope.tenant, number });
      return open(scope, { record, event, start: { workflowId: `ticket/${record.no}`, input: {} } });
    }),
  );
  return { store, clock, outcomes };
};

test('a reader that has kept up with the clock still gets the tickets', async () => {
  const { store, clock } = await openSlowly();
  // The reader last read just before the first commit. The openings may share it, or follow each other in any order.
  const readUpTo = settled(start + commitMs);
  clock.now += 5_000;
  const changed = await store.tickets.changedSince(scope, readUpTo, 10);
  expect(changed.map(({ record }) => record.no).toSorted()).toEqual(['T-1001', 'T-1002']);
});

test('an opening succeeds even if the store fails right after the commit', async () => {
  const { store, outcomes } = await openSlowly({ failsAfterwards: true });
  expect(outcomes.map(({ kind }) => kind)).toEqual(['created', 'created']);
  expect(await store.tickets.get(scope, 'T-1002')).toMatchObject({ record: { no: 'T-1002' } });
});
