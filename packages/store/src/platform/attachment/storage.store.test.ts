/** Attachments in SeaweedFS. Objects are inspected and damaged through its own file API. */

import { randomBytes } from 'node:crypto';
import { randomBase } from '@perennial/devstack/ports';
import { houseTenant } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { bareDatabase, freshDatabase, releaseDatabases } from '@perennial/testkit/stack/fresh';
import { startS3, type TestS3 } from '@perennial/testkit/stack/s3';
import { MongoClient } from 'mongodb';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { type Collections, collectionsOf } from '../../core/collections.ts';
import { dumpStore, type StoreManifest } from '../backup/dump.ts';
import { restoreStore } from '../backup/restore.ts';
import type { Chunk } from '../backup/stage.ts';
import { leaseErasure } from '../erasure/testing/lease.ts';
import { person, scopeOf, seedPerson, tenant } from '../erasure/testing/person.ts';
import { tick } from '../erasure/testing/tick.ts';
import { storageSecret } from './content.ts';
import { packTextType } from './move.ts';

const masterKey = randomBytes(32);
const scope = scopeOf('adm');
const house = { ...scope, tenant: houseTenant };
let s3: TestS3;
let uri: string;
let store: Store;
let storage: Store['attachmentStorage'];
let client: MongoClient;
let rows: Collections;
let aheadMs: number;

beforeAll(async () => {
  s3 = await startS3();
}, 300_000);
afterAll(() => s3.stop());
beforeEach(async () => {
  [uri, aheadMs] = [freshDatabase(), 0];
  store = openStore({ uri, masterKey, now: () => Date.now() + aheadMs });
  storage = store.attachmentStorage;
  client = new MongoClient(uri);
  rows = collectionsOf(client.db());
  await store.ensureIndexes();
  await storage.connect(scope, { ...s3.settings, prefix: 'erp/desk' });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all([store.close(), client.close()]);
  await releaseDatabases();
});

const put = async (text: string | Buffer, over = {}): Promise<string> =>
  (await store.attachments.put(scope, { bytes: Buffer.from(text), type: 'text/plain', ...over })).sha256;
const get = async (hash: string, from = store): Promise<Buffer> =>
  Buffer.from((await from.attachments.get(scope, hash))?.bytes ?? '');
const urlOf = async (hash: string): Promise<string> =>
  `${s3.filerUrl}/erp/desk/${(await rows.attachments.findOne({ _id: `${tenant}/${hash}` }))?.objectKey}`;
const objectOf = async (hash: string) => Buffer.from(await (await fetch(await urlOf(hash))).bytes());
const overwrite = async (hash: string, body: Buffer) => fetch(await urlOf(hash), { method: 'PUT', body });

const erase = async () => {
  await store.erasures.ask(scope, person, 'asked for it');
  await store.erasures.confirm(scopeOf('sec'), person);
  do {
    for (let job = await leaseErasure(store, Date.now(), 30_000); job;)
      job = await store.erasures.page(job, 30_000);
  } while (await tick(store, scope, person));
};

const backUp = async (meanwhile = async (_collection: string) => {}) => {
  const chunks: Chunk[] = [];
  let manifest: StoreManifest;
  const result = await dumpStore(
    { uri, masterKey },
    {
      async manifest(given) {
        manifest = given;
      },
      async documents(collection, bson) {
        chunks.push({ collection, bson });
        await meanwhile(collection);
      },
    },
  );
  const restoreTo = (target: string) =>
    restoreStore({
      uri: target,
      masterKey,
      manifest,
      chunks: ReadableStream.from(chunks),
      anchorOf: async () => undefined,
    });
  return { ...result, restoreTo };
};

test('attachments move both ways, encrypted, and stay readable meanwhile and after a key rotation', async () => {
  const large = randomBytes(5 << 20);
  const [big, small, empty] = [await put(large), await put('batch record 42'), await put('')];
  let isMoving = true;
  const reading = (async () => {
    while (isMoving) expect(String(await get(small))).toBe('batch record 42');
  })();
  const moves = await Promise.all([storage.move(scope, 's3'), storage.move(scope, 's3')]);
  expect(moves[0].files + moves[1].files).toBe(3);
  await store.dataKeys.rotate(scope, 'yearly');
  await put('a new one');
  expect(await rows.chunks.countDocuments()).toBe(0);
  expect((await objectOf(small)).includes('north.1')).toBe(true);
  expect((await objectOf(small)).includes('batch')).toBe(false);
  await expect(storage.disconnect(scope)).rejects.toThrow('still in use');
  const url = await urlOf(big);

  expect(await storage.move(scope, 'mongodb')).toMatchObject({ files: 4, damaged: [] });
  isMoving = false;
  await reading;
  await storage.disconnect(scope);
  expect((await fetch(url)).status).toBe(404);
  expect([large.equals(await get(big)), (await get(empty)).length]).toEqual([true, 0]);
  expect(await rows.audit.countDocuments({ 'event.action': 'attachment.moved' })).toBe(7);
});

test('the original stays if the copy does not read back', async () => {
  const hash = await put('batch record');
  const { S3Client } = await import('@aws-sdk/client-s3');
  const { send } = S3Client.prototype;
  vi.spyOn(S3Client.prototype, 'send').mockImplementation(function (command, options) {
    if (command.input.Body?.includes('north.1')) command.input.Body.fill(0, 45);
    return send.call(this, command, options);
  });
  expect(await storage.move(scope, 's3')).toMatchObject({ files: 0, damaged: [{ id: `${tenant}/${hash}` }] });
  expect(String(await get(hash))).toBe('batch record');
});

test('a missing, truncated or swapped object is named by a read, by verify and by the backup', async () => {
  await storage.move(scope, 's3');
  const [good, missing, truncated, swapped] = await Promise.all(
    ['a', 'b', 'c', 'd'].map((text) => put(text)),
  );
  await fetch(await urlOf(missing), { method: 'DELETE' });
  await overwrite(truncated, (await objectOf(truncated)).subarray(0, 20));
  await overwrite(swapped, await objectOf(good));
  await expect(get(missing)).rejects.toThrow(`${missing} is missing from S3`);
  for (const hash of [truncated, swapped])
    await expect(get(hash)).rejects.toThrow(`${hash} is corrupted in S3`);
  for (const { damaged } of [await storage.verify(), await backUp(), await storage.move(scope, 'mongodb')])
    expect(damaged.map(({ id }) => id.slice(-64)).sort()).toEqual([missing, truncated, swapped].sort());
});

test('wrong credentials, and a location without the objects, are refused', async () => {
  await storage.move(scope, 's3');
  const hash = await put('kept');
  await expect(storage.connect(scope, { ...s3.settings, secretAccessKey: 'wrong' })).rejects.toThrow(
    'SignatureDoesNotMatch',
  );
  await expect(storage.connect(scope, s3.settings)).rejects.toThrow('Copy the objects there first');
  expect(String(await get(hash))).toBe('kept');
  expect(JSON.stringify([await rows.secrets.findOne(), await rows.audit.find().toArray()])).not.toContain(
    s3.settings.secretAccessKey,
  );
});

test('during an outage of the bucket, uploads go to MongoDB, reads fail, and a backup has the rest', async () => {
  await storage.move(scope, 's3');
  const hash = await put('before');
  const settings = JSON.parse(await store.secrets.read(houseTenant, storageSecret));
  const value = JSON.stringify({ ...settings, endpoint: `http://127.0.0.1:${await randomBase()}` });
  await store.secrets.put(house, { name: storageSecret, value, reason: 'a reserved port without a server' });
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  expect(String(await get(await put('during')))).toBe('during');
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('failed to upload'));
  await expect(get(hash)).rejects.toMatchObject({ code: 'store.unavailable' });
  const { restoreTo, ...backup } = await backUp();
  expect(backup).toMatchObject({
    unreachable: 1,
    damaged: [{ id: `${tenant}/${hash}`, error: expect.stringContaining('ECONNREFUSED') }],
  });

  await store.secrets.put(house, {
    name: storageSecret,
    value: JSON.stringify(settings),
    reason: 'it is back',
  });
  await storage.move(scope, 'mongodb');
  await restoreTo(uri);
  expect(await storage.verify()).toMatchObject({ files: 2, damaged: [] });
}, 180_000);

test('a server that accepts the bucket only as a subdomain is connected that way', async () => {
  const { S3Client } = await import('@aws-sdk/client-s3');
  const { send } = S3Client.prototype;
  // At an IP address, the SDK sends a path in either style.
  vi.spyOn(S3Client.prototype, 'send').mockImplementation(async function (command, options) {
    if (this.config.forcePathStyle) throw Object.assign(new Error(), { name: 'SecondLevelDomainForbidden' });
    return send.call(this, command, options);
  });
  await expect(storage.connect(scope, { ...s3.settings, secretAccessKey: 'wrong' })).rejects.toThrow(
    /SecondLevelDomainForbidden.*--virtual-host.*SignatureDoesNotMatch/,
  );
  await storage.connect(scope, s3.settings);
  await put('batch record');
  expect(await storage.move(scope, 's3')).toMatchObject({ files: 1, damaged: [] });
});

test('the texts of controlled documents stay readable without the master key', async () => {
  const uploadedFirst = await put('# SOP 1');
  const document = { revisions: [{ content: { sha256: uploadedFirst } }] };
  await rows.documents.insertOne({ _id: `${tenant}/DOC-1`, tenant, isOpen: true, document });
  await storage.move(scope, 's3');
  await put('# SOP 2');
  const hashes = [
    uploadedFirst,
    await put('# SOP 2', { type: 'text/markdown' }),
    await put('"SOP 3"', { type: packTextType }),
  ];
  const reporting = openStore({ uri });
  for (const hash of hashes) expect(String(await get(hash, reporting))).toContain('SOP');
  await reporting.close();
});

test('an erasure removes the person from ticked file names, and the files stay readable', async () => {
  await storage.move(scope, 's3');
  await seedPerson(store, rows);
  const { name } = await store.registers.get(scope, 'people', person);
  const hash = await put('a scan', { name: `${name} scan.txt` });
  await erase();
  expect(JSON.stringify(await rows.attachments.find().toArray())).not.toContain(name);
  expect(String(await get(hash))).toBe('a scan');
});

test('a backup taken during a move restores with and without a bucket, and clean removes only old orphans that no hold covers', async () => {
  const hash = await put('batch record');
  const { restoreTo, damaged } = await backUp(async (collection) => {
    if (collection === 'audit') await storage.move(scope, 's3');
  });
  expect(damaged).toEqual([]);
  const orphan = await urlOf(hash);
  const elsewhere = bareDatabase();
  expect((await (await backUp()).restoreTo(elsewhere)).hasBucket).toBe(false);
  const copy = openStore({ uri: elsewhere, masterKey });
  expect(String(await get(hash, copy))).toBe('batch record');
  expect(await copy.attachmentStorage.status()).toMatchObject({ location: undefined, s3: { files: 0 } });
  await copy.attachmentStorage.connect(scope, { ...s3.settings, prefix: 'erp/desk' });
  await copy.attachmentStorage.move(scope, 's3');

  const later = await put('uploaded after the backup');
  await store.retention.placeHold(scope, 'lawsuit');
  expect(await restoreTo(uri)).toMatchObject({ hasBucket: true, laterFiles: 1 });
  expect((await storage.move(scope, 's3')).files).toBe(1);
  expect((await storage.clean(scope, { remove: true })).files).toBe(0);
  aheadMs = 25 * 3_600_000;
  expect(await storage.clean(scope, { remove: true })).toMatchObject({
    files: 0,
    held: { files: 1, tenants: [tenant] },
  });
  await store.retention.releaseHold(scope, 'settled');
  for (const remove of [false, true]) {
    expect((await storage.clean(scope, { remove })).files).toBe(1);
    expect((await fetch(orphan)).status).toBe(remove ? 404 : 200);
  }
  for (const one of [store, copy]) expect(String(await get(hash, one))).toBe('batch record');
  expect(String(await get(later))).toBe('uploaded after the backup');
  await copy.close();
}, 180_000);

test('retention deletes the object of an expired original mail', async () => {
  await storage.move(scope, 's3');
  const url = await urlOf(await put('Subject: labels', { name: 'original.eml' }));
  await store.retention.setPeriods(scope, { originalMails: 30 }, 'policy');
  aheadMs = 31 * 86_400_000;
  await store.retention.purge(tenant);
  expect([(await fetch(url)).status, await rows.attachments.countDocuments()]).toEqual([404, 0]);
});

test("after an erasure, the purge deletes the object of the person's mail", async () => {
  await storage.move(scope, 's3');
  await seedPerson(store, rows);
  const sha256 = await put('From: quirina@acme.example', { name: 'original.eml' });
  const url = await urlOf(sha256);
  await rows.inbound.updateOne(
    { 'message.from.address': 'quirina@acme.example' },
    { $set: { 'message.original': { sha256 } } },
  );
  await erase();
  await store.retention.purge(tenant);
  expect([(await fetch(url)).status, await store.attachments.get(scope, sha256)]).toEqual([404, undefined]);
});
