/** Lost connections, injected with MongoDB's `failCommand` and limited to this file's client by its application name. */

import { openStore } from '@perennial/features/open-store';
import { bareDatabase, freshName } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { openClient } from './client.ts';
import { guarded } from './outage.ts';
import { transactor } from './transaction.ts';

const appName = freshName('faults');
const database = bareDatabase();
const uri = `${database}&appName=${appName}`;
const observer = new mongoose.mongo.MongoClient(database);
const client = openClient(uri, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 2 });
const rows = client.db().collection<{ key: string }>('rows');
const stored = (key: string) => observer.db().collection('rows').countDocuments({ key });

const failPoint = (mode: unknown, data = {}) =>
  observer.db('admin').command({ configureFailPoint: 'failCommand', mode, data: { appName, ...data } });
const fail = async (command: string, mode: unknown, how: object) => {
  await failPoint(mode, { failCommands: [command], ...how });
  onTestFinished(async () => void (await failPoint('off')));
};
/** The server commits, and reports that it could not confirm it. */
const unconfirmed = { writeConcernError: { code: 91, errmsg: 'shutting down' } };

const repository = guarded({
  insert: (key: string, onAttempt = () => {}) =>
    transactor(client)(async (session) => {
      onAttempt();
      await rows.insertOne({ key }, { session });
    }),
  bulk: (key: string) => rows.bulkWrite([{ updateMany: { filter: { key }, update: { $set: { key } } } }]),
});

beforeAll(() => client.db().createCollection('rows'));
afterAll(() => Promise.all([client.close(), observer.close()]));

test.each([
  ['loses its connection', { closeConnection: true }],
  ['is not confirmed', unconfirmed],
])('a commit that %s is sent again, and the work is not repeated', async (key, how) => {
  await fail('commitTransaction', { times: 3 }, how);
  const onAttempt = vi.fn();
  await repository.insert(key, onAttempt);
  expect(onAttempt).toHaveBeenCalledOnce();
  expect(await stored(key)).toBe(1);
});

test('a commit whose result stays unknown says so, and does not claim that nothing changed', async () => {
  await fail('commitTransaction', 'alwaysOn', unconfirmed);
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  await expect(repository.insert('unknown', () => vi.advanceTimersByTime(9_000))).rejects.toMatchObject({
    code: 'store.unavailable',
    message: expect.stringContaining('may or may not be stored'),
  });
  expect(await stored('unknown')).toBe(1);
});

test('a network error inside a bulk write is an outage', async () => {
  await fail('update', 'alwaysOn', { closeConnection: true });
  await expect(repository.bulk('any')).rejects.toMatchObject({ code: 'store.unavailable' });
});

test('an index build may take longer than the socket timeout', { timeout: 90_000 }, async () => {
  await fail('createIndexes', { times: 1 }, { blockConnection: true, blockTimeMS: 8_500 });
  const store = openStore({ uri });
  onTestFinished(() => store.close());
  await store.ensureIndexes();
  expect(await store.missingIndexes()).toEqual([]);
});
