import { bareDatabase, freshName } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { openClient } from '../../core/client.ts';
import { leaseRowsFairly } from '../../core/queue.ts';
import { queueRepository } from './repository.ts';

const now = 1_000_000;
const appName = freshName('queues');
const uri = bareDatabase();
const writer = new mongoose.mongo.MongoClient(uri);
const client = openClient(`${uri}&appName=${appName}`, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 4 });
const queues = queueRepository(client.db(), { now: () => now });
const rows = (name: string) => writer.db().collection(name);
const row = (_id: string, dueAt: number) => ({ _id, tenant: 'north', state: 'queued', dueAt });
const patience = { timeout: 20_000 };

afterAll(() => Promise.all([client.close(), writer.close()]));

/** Resolves when the stream is open. `woken` has the delay of each later wake-up. */
const listen = async (...names: string[]) => {
  const [woken, errors] = [[], []];
  const subscriptions = names.map((name) =>
    queues.wakeUps(name)({ wake: (inMs) => woken.push([name, inMs]), onError: (err) => errors.push(err) }),
  );
  onTestFinished(async () => void (await Promise.all(subscriptions.map(({ stop }) => stop()))));
  const [{ isLive }] = subscriptions;
  await expect.poll(isLive, patience).toBe(true);
  // For rows that were written before the stream opened.
  expect(woken.splice(0)).toEqual(names.map((name) => [name, 0]));
  return { woken, errors, isLive };
};

test('wakes a queue for a new, retried or requeued row, but not for a lease or another collection', async () => {
  const { woken } = await listen('deliveries', 'audit');
  await rows('deliveries').insertOne(row('a', now - 5));
  await leaseRowsFairly(rows('deliveries'), now, 60_000, 8);
  await rows('inbound').insertOne(row('b', now));
  await rows('deliveries').updateOne({ _id: 'a' }, { $set: { dueAt: now + 700 } });
  await rows('deliveries').updateOne({ _id: 'a' }, { $set: { state: 'parked' } });
  await rows('deliveries').updateOne({ _id: 'a' }, { $set: { state: 'queued' } });
  await rows('audit').insertOne({ _id: 'c' });
  await expect
    .poll(() => woken, patience)
    .toEqual([
      ['deliveries', 0],
      ['deliveries', 700],
      ['deliveries', 0],
      ['audit', 0],
    ]);
});

test('a failed stream is reported once, lets the loops poll, and opens again', async () => {
  const { woken, errors, isLive } = await listen('jobs');
  const failPoint = (mode: string, data = {}) =>
    writer.db('admin').command({ configureFailPoint: 'failCommand', mode, data: { appName, ...data } });
  onTestFinished(async () => void (await failPoint('off')));
  await failPoint('alwaysOn', { failCommands: ['getMore', 'aggregate'], errorCode: 8 });
  await rows('jobs').insertOne(row('a', now));
  await expect.poll(isLive, patience).toBe(false);
  await failPoint('off');
  await expect.poll(isLive, patience).toBe(true);
  expect(errors).toEqual([expect.objectContaining({ cause: expect.objectContaining({ code: 8 }) })]);
  await rows('jobs').insertOne(row('b', now + 300));
  await expect.poll(() => woken.at(-1), patience).toEqual(['jobs', 300]);
});

test('knows when the next queued row is due, or its lease ends', async () => {
  await rows('jobs').deleteMany({});
  await rows('jobs').insertOne({ ...row('n', now + 70_000), kind: 'notice' });
  expect([await queues.dueInMs('jobs'), await queues.dueInMs('notices')]).toEqual([Infinity, 70_000]);
  await rows('jobs').insertMany([row('a', now + 9_000), { ...row('b', 0), state: 'parked' }]);
  expect(await queues.dueInMs('jobs')).toBe(9_000);
  await rows('jobs').insertOne(row('c', now - 1));
  expect(await queues.dueInMs('jobs')).toBe(0);
  await leaseRowsFairly(rows('jobs'), now, 8_000, 8);
  expect(await queues.dueInMs('jobs')).toBe(8_000);
  await rows('monitoredSites').insertMany([{ _id: 'a' }, { _id: 'b', review: { dueAt: now + 40 } }]);
  expect(await queues.dueInMs('monitoredSites')).toBe(40);
});
