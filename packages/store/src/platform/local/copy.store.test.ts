import { randomBytes } from 'node:crypto';
import { openStore } from '@perennial/features/open-store';
import { bareDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { copyStore, verifyCopy } from './copy.ts';

const { MongoClient, Double, Long, Binary } = mongoose.mongo;
const [from, to] = [bareDatabase(), bareDatabase()];
const [source, target] = [new MongoClient(from), new MongoClient(to)];
const masterKey = randomBytes(32);
const odd = {
  whole: new Double(2),
  big: Long.fromString('9007199254740993'),
  bytes: new Binary([0, 255]),
  at: new Date(0),
};
const both = (name: string) => [source, target].map((client) => client.db().collection(name));

beforeAll(async () => {
  const store = openStore({ uri: from, masterKey });
  await store.dataKeys.active('north');
  const key = await store.seals.key('north', masterKey);
  await store.seals.seal('north', key, { holder: 'test', leaseMs: 1_000 });
  await store.close();
  await source.db().collection('odd').insertOne(odd);
  await source.db().collection('odd').createIndex({ at: 1 }, { unique: true, expireAfterSeconds: 9 });
  await copyStore({ from, to, masterKey, signal: new AbortController().signal });
});
afterAll(() => Promise.all([source.close(), target.close()]));

test('the copy has the same values, BSON types, indexes and audit log', async () => {
  const copied = target.db().collection('odd');
  expect(await copied.findOne({}, { promoteValues: false })).toMatchObject(odd);
  expect(await copied.indexes()).toEqual(await source.db().collection('odd').indexes());
  expect(await verifyCopy(source, target, masterKey)).toMatchObject({ auditEvents: 2, warnings: [] });
});

test('a missing document fails the verification', async () => {
  const { insertedId: _id } = await source
    .db()
    .collection('odd')
    .insertOne({ at: new Date(1) });
  onTestFinished(async () => void (await source.db().collection('odd').deleteOne({ _id })));
  await expect(verifyCopy(source, target, masterKey)).rejects.toThrow(
    'odd has 2 documents, but its copy has 1',
  );
});

test('a changed value fails the verification', async () => {
  const set = (whole: number) =>
    target
      .db()
      .collection('odd')
      .updateOne({}, { $set: { whole: new Double(whole) } });
  await set(3);
  onTestFinished(async () => void (await set(2)));
  await expect(verifyCopy(source, target, masterKey)).rejects.toThrow('odd has different contents');
});

test('another master key fails the verification', async () => {
  await expect(verifyCopy(source, target, randomBytes(32))).rejects.toThrow('master key does not open');
});

test('an audit log that was damaged before the copy is reported, and does not block it', async () => {
  for (const audit of both('audit')) await audit.updateMany({}, { $set: { 'event.action': 'forged' } });
  const { warnings } = await verifyCopy(source, target, masterKey);
  expect(warnings).toEqual([expect.stringContaining('audit log of north was already damaged')]);
});
