/** Two stores on one database stand for two processes. */
import { personRow } from '@perennial/domain/customers/register/schema';
import { vendorOf } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { aContract, seedTenant } from '@perennial/features/testing/tenant';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { MongoClient } from 'mongodb';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import { snapshot } from '../audit/testing/snapshot.ts';
import { cached, maxCacheSize } from './cache.ts';
import { withReferenceData } from './unit.ts';

const uri = freshDatabase();
const [reader, writer] = [0, 1].map(() => openStore({ uri, masterKey: Buffer.alloc(32, 1) }));
const client = new MongoClient(uri);
const rows = collectionsOf(client.db());
const north = vendorOf({ tenant: 'north', requestId: 'test' });
beforeAll(async () => {
  await writer.ensureIndexes();
  for (const tenant of ['north', 'south']) await seedTenant(writer, tenant);
});
afterAll(() => Promise.all([reader.close(), writer.close(), client.close()]));

const rename = (name, store = writer, scope = north) =>
  store.registers.put(scope, 'people', [personRow.parse({ id: 'li.wei', name })], 'test');
const readName = async () => (await reader.registers.get(north, 'people', 'li.wei')).name;
/** Whether the next request has to read again. */
const isRead = async (key, value = 1) => {
  let wasRead = false;
  await withReferenceData(() =>
    cached(rows, 'north', key, async () => {
      wasRead = true;
      return value;
    }),
  );
  return wasRead;
};

test('only a change of the tenant’s own reference data ends an entry', async () => {
  expect([await isRead('a'), await isRead('a')]).toEqual([true, false]);
  await rename('South', writer, { ...north, tenant: 'south' });
  await writer.securityEvents.record(north, { kind: 'denied' });
  expect(await isRead('a')).toBe(false);
  await rename('North');
  expect(await isRead('a')).toBe(true);
});

test('each kind of change by another process shows in the very next request', async () => {
  const expiresAt = Date.now() + 60_000;
  const { secret, key } = await writer.keys.create(north, { role: 'agent', name: 'bot', expiresAt });
  const robot = { id: 'ops', name: 'Ops', kind: 'wecom-robot', enabled: true, settings: {}, credentials: {} };
  const grant = { person: 'li.wei', role: 'agent', from: 0, expiresAt, reason: 'test' };
  const changes = [
    [() => reader.keys.find(secret), () => writer.keys.revoke(north, key.id, 'leaked')],
    [readName, () => rename('Li')],
    [() => reader.registers.people(north, { of: [null] }), () => writer.identity.grants.grant(north, grant)],
    [() => reader.channels.enabled('wecom-robot', 'north'), () => writer.channels.put(north, robot)],
    [() => reader.channels.enabled('wecom-robot', 'north'), () => writer.channels.remove(north, 'ops', 'x')],
    [
      () => reader.contracts.inForce(north, 'acme', Date.parse('2026-06-01')),
      () => writer.contracts.put(north, aContract('acme', { to: '2026-03-31' }), { reason: 'ended' }),
    ],
    [
      () => reader.identity.vendors.settings('north'),
      () => writer.identity.vendors.changeSettings(north, { mailEveryStep: true, reason: 'test' }),
    ],
  ];
  for (const [read, change] of changes) {
    await withReferenceData(read);
    const before = await withReferenceData(read);
    await change();
    const after = await withReferenceData(read);
    expect(after, String(change)).not.toEqual(before);
    expect(after).toEqual(await read());
  }
});

test('a request reads its own change, and work that it leaves running reads the store', async () => {
  const later = Promise.withResolvers();
  let leftRunning: unknown;
  await withReferenceData(async () => {
    await readName();
    await rename('Own', reader);
    expect(await readName()).toBe('Own');
    leftRunning = later.promise.then(readName);
  });
  await rename('Later');
  later.resolve();
  expect(await leftRunning).toBe('Later');
});

test('after a restore, another change does not bring back the version of a lost one', async () => {
  const restore = await snapshot(uri);
  await rename('Lost');
  expect(await withReferenceData(readName)).toBe('Lost');
  await restore();
  await rename('Kept');
  expect(await withReferenceData(readName)).toBe('Kept');
});

test('a cached value cannot be changed, and the cache is bounded', async () => {
  const person = await withReferenceData(() => reader.registers.get(north, 'people', 'li.wei'));
  expect(() => person.roles.push('lead')).toThrow(TypeError);
  await isRead('first');
  for (const key of ['b', 'c', 'd', 'e']) await isRead(key, 'x'.repeat(maxCacheSize / 4));
  expect(await isRead('first')).toBe(true);
});
