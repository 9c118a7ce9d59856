import { randomBytes } from 'node:crypto';
import { openStore } from '@perennial/features/open-store';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { bareDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import { storeFormat } from '../../set-up/format.ts';
import type { ErasureJob } from '../erasure/port.ts';
import { leaseErasure } from '../erasure/testing/lease.ts';
import { foundIn, now, person, scopeOf, seedPerson, tenant } from '../erasure/testing/person.ts';
import { tick } from '../erasure/testing/tick.ts';
import { dumpStore, type StoreManifest } from './dump.ts';
import { type RestoreOptions, restoreStore } from './restore.ts';
import type { Chunk } from './stage.ts';

const { Long, Double, ObjectId, MongoClient } = mongoose.mongo;
const masterKey = randomBytes(32);
const uri = bareDatabase();
const store = openStore({ uri, masterKey });
const client = new MongoClient(uri);
const db = client.db();
const [adm, sec] = [scopeOf('adm'), scopeOf('sec')];
const account = new ObjectId();
const typed = { _id: new ObjectId(), long: Long.fromNumber(1), double: new Double(2), bytes: randomBytes(8) };

const openTicket = async (): Promise<void> => {
  const { record, event } = aTicket({ tenant, number: await store.tickets.nextNumber(tenant) });
  await store.tickets.open(adm, {
    record,
    event,
    start: { workflowId: `ticket/${tenant}/${record.no}`, input: {} },
  });
};
const seal = async (): Promise<string | undefined> => {
  const key = await store.seals.key(tenant, masterKey);
  await store.seals.seal(tenant, key, { holder: 'test', leaseMs: 0 });
  return store.seals.checkpoint(tenant);
};
const aKey = (name: string) => store.keys.create(adm, { role: 'agent', name, expiresAt: now });

let manifest: StoreManifest;
const chunks: Chunk[] = [];
let keys: Record<'revoked' | 'lost', Awaited<ReturnType<typeof aKey>>>;

const restore = (over: Partial<RestoreOptions> = {}) =>
  restoreStore({
    uri,
    masterKey,
    manifest,
    chunks: ReadableStream.from(chunks),
    anchorOf: async () => undefined,
    ...over,
  });
const count = (name: string): Promise<number> => db.collection(name).countDocuments();

beforeAll(async () => {
  await store.ensureIndexes();
  await store.tickets.nextNumber(tenant);
  await seedPerson(store, collectionsOf(db));
  keys = { revoked: await aKey('revoked'), lost: await aKey('lost') };
  await store.identity.logins.attach(adm, {
    account: String(account),
    person: 'adm',
    email: 'adm@north.example',
  });
  await db.collection('authUsers').insertOne({ _id: account });
  await db.collection('authAccounts').insertOne({ userId: account, password: 'old' });
  await db.collection('authSessions').insertOne({ userId: account });
  await db.collection('typed').insertOne(typed);
  // As in a backup of an earlier release.
  await db.collection('calls').createIndex({ expiresAt: 1 }, { expireAfterSeconds: 0 });
  await store.secrets.put(adm, { name: 'ERP', value: 'postgres://erp', reason: undefined });
  await store.migrations.open(adm, aMigration({ tenant }));
  await seal();
  const writeDuring = new Set(['audit', 'events']);
  await dumpStore(
    { uri, masterKey },
    {
      manifest: async (given) => {
        manifest = given;
      },
      // Tickets are opened while the backup is between collections.
      documents: async (collection, bson) => {
        chunks.push({ collection, bson });
        if (writeDuring.delete(collection)) await openTicket();
      },
    },
  );
});
afterAll(() => Promise.all([store.close(), client.close()]));

test('a backup taken during writes is one instant of the store, with its indexes and BSON types', async () => {
  const empty = bareDatabase();
  const report = await restore({ uri: empty });
  const copy = openStore({ uri: empty, masterKey });
  await using other = new MongoClient(empty);
  expect([await count('tickets'), await other.db().collection('tickets').countDocuments()]).toEqual([2, 0]);
  expect(await copy.tickets.get(adm, 'T-1001')).toMatchObject({ archived: true });
  expect(await other.db().collection('events').distinct('no')).toEqual(['T-1001']);
  expect(await copy.missingIndexes()).toEqual([]);
  expect(await other.db().collection('calls').indexExists('expiresAt_1')).toBe(false);
  const raw = { raw: true } as const;
  expect(await other.db().collection('typed').findOne({}, raw)).toEqual(
    await db.collection('typed').findOne({}, raw),
  );
  expect((await copy.seals.verify(tenant, await copy.seals.key(tenant, masterKey))).bad).toBeUndefined();
  await copy.close();
  // There is no replaced store to learn from.
  expect(report.unknown).toEqual([
    {
      tenant,
      why: expect.any(String),
      review: expect.arrayContaining([`login of ${person}`, expect.stringContaining(keys.revoked.key.id)]),
    },
  ]);
});

test('a backup that fails to read, has a newer format or meets another installation replaces nothing', async () => {
  async function* truncated(): AsyncGenerator<Chunk> {
    yield* chunks.slice(0, 3);
    throw new Error('truncated');
  }
  await expect(restore({ chunks: truncated() })).rejects.toThrow('truncated');
  await expect(restore({ manifest: { ...manifest, format: storeFormat + 1 } })).rejects.toThrow(
    'Upgrade Perennial',
  );
  await expect(restore({ masterKey: randomBytes(32) })).rejects.toThrow('another master key');
  expect(await count('tickets')).toBe(2);
  expect(await db.listCollections({ name: /^restoring/ }).toArray()).toEqual([]);
});

test('a restore reapplies later revocations and erasures, ends sessions and holds open runs', async () => {
  await store.keys.revoke(adm, keys.revoked.key.id, 'leaked');
  await db.collection('keys').deleteOne({ 'key.id': keys.lost.key.id });
  await db.collection('authAccounts').updateOne({ userId: account }, { $set: { password: 'new' } });
  await store.identity.logins.changed(adm, String(account), 'passwordChosen');
  await store.secrets.remove(adm, 'ERP', 'retired');
  await store.erasures.ask(adm, person, 'asked for it');
  await store.erasures.confirm(sec, person);
  const { id: dataKey } = await store.dataKeys.rotate(adm, 'yearly');
  await store.retention.placeHold(sec, 'lawsuit');
  const anchor = await seal();

  const report = await restore({ anchorOf: async () => anchor });
  expect(report).toMatchObject({
    sessionsEnded: 1,
    unknown: [],
    held: [{ tenant, kind: 'migration', no: 'M-1001' }],
    auditBehind: [tenant],
  });
  expect(report.reapplied.map(({ action }) => action)).toEqual([
    'erasure.confirmed',
    'key.revoked',
    'login.updated',
    'secret.deleted',
    'retention.updated',
  ]);
  expect((await store.retention.get(tenant)).hold?.reason).toBe('lawsuit');
  expect([await count('tickets'), await count('sessions'), await count('authSessions')]).toEqual([0, 0, 0]);
  expect((await store.keys.find(keys.revoked.secret))?.revokedAt).toBeDefined();
  // Missing without an audit event is damage, not a revocation.
  expect(await store.keys.find(keys.lost.secret)).toEqual(keys.lost.key);
  expect(await db.collection('authAccounts').distinct('password')).toEqual(['new']);
  expect(await store.secrets.list(adm)).toEqual([]);
  expect(await db.collection('dataKeys').distinct('_id')).toContain(dataKey);
  expect(
    (await db.collection<{ _id: string; value: number }>('counters').findOne({ _id: `${tenant}/ticket` }))
      ?.value,
  ).toBe(3);
  expect(await store.migrations.restoreHold(tenant, 'M-1001')).toEqual({ backupAt: manifest.takenAt });

  await store.retention.releaseHold(sec, 'settled');
  do {
    let job: ErasureJob | undefined = await leaseErasure(store, Date.now(), 30_000);
    while (job) job = await store.erasures.page(job, 30_000);
  } while (await tick(store, adm, person));
  expect((await store.erasures.get(adm, person))?.state).toBe('done');
  // Nobody relays starts here, and what was signed or sealed is retained.
  expect(
    (await foundIn(db)).filter((found) => !/^(starts|migrationReports|signatures|challenges)\//.test(found)),
  ).toEqual([]);
});

test('a restore that dies after its commit is finished at the next start, with the revocations', async () => {
  await openTicket();
  await expect(restore({ afterCommit: () => Promise.reject(new Error('killed')) })).rejects.toThrow('killed');
  expect(await count('tickets')).toBe(1);
  await store.checkSetUp();
  expect(await count('tickets')).toBe(0);
  expect((await store.keys.find(keys.revoked.secret))?.revokedAt).toBeDefined();
  expect(await db.listCollections({ name: /^restoring/ }).toArray()).toEqual([]);
});
