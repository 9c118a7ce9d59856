import { randomBytes } from 'node:crypto';
import { openStore } from '@perennial/features/open-store';
import { bareDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { storeFormat } from './format.ts';

const uri = bareDatabase();
const client = new mongoose.mongo.MongoClient(uri);
const info = client.db().collection<{ _id: string; format: number }>('storeInfo');
const [right, wrong] = [randomBytes(32), randomBytes(32)];
afterAll(() => client.close());

const open = (masterKey?: Uint8Array, at = uri) => {
  const store = openStore({ uri: at, masterKey });
  onTestFinished(() => store.close());
  return store;
};
const setUp = async () => {
  await info.deleteMany();
  await client.db().collection('dataKeys').deleteMany();
  await open().ensureIndexes();
};

test('a store that was never set up is refused, naming the command', async () => {
  await expect(open(right, bareDatabase()).checkSetUp()).rejects.toMatchObject({
    kind: 'notSetUp',
    remedy: expect.stringContaining('perennial setup'),
  });
});

test('an empty store accepts the first master key and no other', async () => {
  await setUp();
  await open(right).checkSetUp();
  await expect(open(wrong).checkSetUp()).rejects.toThrow('PERENNIAL_MASTER_KEY is not the key');
  await expect(open(right).checkSetUp()).resolves.toBeUndefined();
  await expect(open().checkSetUp()).resolves.toBeUndefined();
});

test('a store of format 1 is migrated, and knows its master key by the keys that it holds', async () => {
  await setUp();
  await open(right).dataKeys.active('north');
  await info.drop();
  await expect(open(wrong).checkSetUp()).rejects.toMatchObject({ kind: 'masterKey' });
  await open(right).checkSetUp();
  expect(await info.findOne()).toMatchObject({ format: storeFormat });
});

test('a store of a newer format is refused and left as it is', async () => {
  await setUp();
  const newer = { format: storeFormat + 1, oldestCompatible: storeFormat + 1 };
  await info.updateOne({ _id: 'store' }, { $set: newer });
  const before = await info.findOne();
  await expect(open(right).checkFormat()).rejects.toMatchObject({ kind: 'newerFormat' });
  await expect(open(right).checkSetUp()).rejects.toMatchObject({ kind: 'newerFormat' });
  await expect(open(right).ensureIndexes()).rejects.toMatchObject({ kind: 'newerFormat' });
  expect(await info.findOne()).toEqual(before);
});

test('a newer format that is compatible with this build is used, and not lowered', async () => {
  await setUp();
  await info.updateOne({ _id: 'store' }, { $set: { format: storeFormat + 1 } });
  await open(right).checkSetUp();
  await open(right).ensureIndexes();
  expect(await info.findOne()).toMatchObject({ format: storeFormat + 1 });
});

test('a dropped index or collection is named, and the set-up creates it again', async () => {
  await setUp();
  await client.db().collection('logins').dropIndex('email_1');
  await client.db().collection('links').drop();
  expect(await open().missingIndexes()).toEqual(['logins.email_1', 'links']);
  await open().ensureIndexes();
  expect(await open().missingIndexes()).toEqual([]);
});
