import { once } from 'node:events';
import { createServer } from 'node:net';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openClient } from '../../core/client.ts';

const uri = freshDatabase();
const store = openStore({ uri });
const client = openClient(uri, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 2 });
beforeAll(() => store.ensureIndexes());
afterAll(() => Promise.all([store.close(), client.close()]));

const { improvements, regulations } = store;
const scopeOf = (tenant, customer) => ({ tenant, customer, actor: systemActor, requestId: 'test' });
const draft = (what, over = {}) => ({
  contract: 'acme-2026',
  customer: 'acme',
  what,
  owner: 'ann',
  dueOn: '2026-03-31',
  state: 'open',
  openedAt: 1,
  openedBy: 'ann',
  ...over,
});

test('rows keep the shape of format 1', async () => {
  const scope = scopeOf('format');
  const improvement = { ...draft('Train'), tenant: 'format', no: 'A-7', rev: 3 };
  const row = {
    _id: 'format/A-7',
    tenant: 'format',
    customer: 'acme',
    contract: 'acme-2026',
    isOpen: true,
    improvement,
  };
  const rows = client.db().collection('improvements');
  await rows.insertOne(row);
  expect((await improvements.list(scope, { contract: 'acme-2026' })).items).toEqual([improvement]);
  await improvements.update(scope, 'A-7', (old) => ({
    record: { ...old, state: 'done' },
    action: 'changed',
  }));
  expect(await rows.findOne({ _id: row._id })).toEqual({
    ...row,
    isOpen: false,
    improvement: { ...improvement, state: 'done', rev: 4 },
  });
});

test('pages have every record once, in order, even where the sort values are equal', async () => {
  const scope = scopeOf('paging');
  const days = ['03', '01', '02', '02', '02'];
  for (const [i, day] of days.entries())
    await improvements.create(scope, draft(`#${i}`, { dueOn: `2026-03-${day}` }));
  const pages = [];
  for (let cursor: string | undefined; pages.length === 0 || cursor;) {
    const page = await improvements.list(scope, { limit: 2, cursor });
    pages.push(page.items.map(({ what }) => what));
    cursor = page.nextCursor;
  }
  expect(pages).toEqual([['#1', '#2'], ['#3', '#4'], ['#0']]);
  const operator = Buffer.from('[{"$ne":0},"x"]').toString('base64url');
  await expect(improvements.list(scope, { cursor: operator })).rejects.toMatchObject({
    code: 'request.invalid',
  });
});

test('another tenant or customer can neither read nor change a record', async () => {
  const { no } = await improvements.create(scopeOf('north'), draft('Secret'));
  for (const scope of [scopeOf('south'), scopeOf('north', 'bohai')]) {
    expect(await improvements.get(scope, no)).toBeUndefined();
    expect((await improvements.list(scope)).items).toEqual([]);
    expect(await improvements.update(scope, no, (record) => ({ record, action: 'changed' }))).toBeUndefined();
  }
  expect(await improvements.get(scopeOf('north', 'acme'), no)).toMatchObject({ rev: 1 });
});

test('a record of several customers is visible to each of them, and is created once', async () => {
  const udi = {
    id: 'udi',
    effectiveOn: '2026-12-31',
    openedAt: 1,
    changes: [{ customer: 'acme' }, { customer: 'bohai' }],
  };
  await regulations.create(scopeOf('north'), udi);
  expect(await regulations.create(scopeOf('north'), { ...udi, openedAt: 2 })).toMatchObject({ openedAt: 1 });
  const found = ['acme', 'bohai', 'kunlun'].map((customer) =>
    regulations.get(scopeOf('north', customer), 'udi'),
  );
  expect((await Promise.all(found)).map((one) => one?.id)).toEqual(['udi', 'udi', undefined]);
});

test('concurrent updates all count, each with its audit event; a failed one leaves nothing', async () => {
  const scope = scopeOf('race');
  const { no } = await improvements.create(scope, draft(''));
  const append = (old) => ({ record: { ...old, what: `${old.what}x` }, action: 'changed' });
  await Promise.all([1, 2, 3].map(() => improvements.update(scope, no, append)));
  const failing = improvements.update(scope, no, (old) => ({
    ...append(old),
    changes: [{ path: '/what', old: 1n, new: 2n }],
  }));
  await expect(failing).rejects.toThrow();
  expect(await improvements.get(scope, no)).toMatchObject({ what: 'xxx', rev: 4 });
  const { items } = await store.audit.stream(scope, `improvement/${no}`, { limit: 9 });
  expect(items.map(({ record }) => record.rev)).toEqual([1, 2, 3, 4]);
});

test('a store from before a record type existed gets its collection at the next start', async () => {
  await client.db().collection('regulations').dropIndexes();
  expect(await store.missingIndexes()).not.toEqual([]);
  await store.checkSetUp();
  expect(await store.missingIndexes()).toEqual([]);
});

test('an unreachable store is reported as unavailable', async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  const down = openStore({ uri: `mongodb://127.0.0.1:${port}/x`, serverSelectionTimeoutMs: 100 });
  await expect(down.improvements.get(scopeOf('north'), 'A-1')).rejects.toMatchObject({
    code: 'store.unavailable',
  });
  await down.close();
  server.close();
});
