import { openStore } from '@perennial/features/open-store';
import { recordTypes } from '@perennial/features/record-types';
import type { Store } from '@perennial/features/store';
import { freshDatabase, releaseDatabases } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import { transactor } from '../../core/transaction.ts';
import type { ErasureJob } from './port.ts';
import { erasureRepository } from './repository.ts';
import { leaseErasure } from './testing/lease.ts';
import { mortal } from './testing/mortal.ts';
import {
  foundIn,
  now,
  person,
  scopeOf,
  secretText,
  seedPerson,
  seedTicket,
  tenant,
  traces,
} from './testing/person.ts';
import { tick } from './testing/tick.ts';
import { treatmentsOf } from './treatments.ts';

let store: Store;
let client: mongoose.mongo.MongoClient;
const clock = { now };
afterEach(releaseDatabases);
beforeEach(async () => {
  clock.now = now;
  const uri = freshDatabase();
  store = openStore({ uri, now: () => clock.now });
  await store.ensureIndexes();
  client = new mongoose.mongo.MongoClient(uri);
  await seedPerson(store, collectionsOf(client.db()));
});
afterEach(async () => {
  await client.close();
  await store.close();
});

const counts = {
  'logins': 1,
  'links': 1,
  'sessions': 1,
  'grants-revoked': 1,
  'keys-revoked': 1,
  // Its requester, and after the review its description.
  'archive': 2,
};
const [adm, sec] = [scopeOf('adm'), scopeOf('sec')];
const leaseMs = 30_000;
const confirmed = async () => {
  await store.erasures.ask(adm, person, 'Quirina Zwick wants to be forgotten');
  return store.erasures.confirm(sec, person, 'as Quirina Zwick wrote');
};
const take = async (pages = Number.POSITIVE_INFINITY): Promise<number> => {
  const job = await leaseErasure(store, clock.now, leaseMs);
  let next: ErasureJob | undefined = job;
  let taken = 0;
  for (; next && taken < pages; taken += 1) next = await store.erasures.page(next, leaseMs);
  return taken;
};
/** Sweeps, ticks everything but the ticket's title, and sweeps again. */
const finish = async (): Promise<void> => {
  await take();
  if (await tick(store, adm, person, ({ kind, field }) => kind !== 'entry' || field !== 'title'))
    await take();
};
const erasure = async () => {
  const found = await store.erasures.get(adm, person);
  if (!found) throw new Error('nobody asked');
  return found;
};
/** Collections in which the person can still be told; nobody relays workflow starts here. */
const left = async (): Promise<string[]> => [
  ...new Set(
    (await foundIn(client.db()))
      .filter((one) => !one.startsWith('jobs/start/'))
      .map((one) => one.split('/')[0] ?? ''),
  ),
];
const streams = async () => [
  ...new Set(
    (await client.db().collection('audit').find({ tenant }).toArray()).map((row) => String(row.stream)),
  ),
];
const verified = async () => {
  for (const stream of await streams())
    expect([stream, await store.audit.verify(tenant, stream)]).toEqual([
      stream,
      expect.not.objectContaining({ brokenAt: expect.anything() }),
    ]);
};

test('after the review nothing tells who it was in any collection but what stays by law, and every chain verifies', async () => {
  const before = await foundIn(client.db());
  const swept = Object.entries(treatmentsOf(recordTypes)).flatMap(([name, how]) =>
    'none' in how || name === 'tickets' ? [] : [name],
  );
  for (const name of ['audit', 'logins', 'links', ...swept])
    expect.soft(before, name).toContainEqual(expect.stringContaining(`${name}/`));
  await confirmed();
  await finish();
  const done = await erasure();
  expect(done).toMatchObject({ state: 'done', remaining: [], doneAt: now });
  expect(await left()).toEqual(['challenges', 'migrationReports', 'signatures']);
  expect(done.retained.map(({ what, count }) => [what, count])).toEqual([
    ['kept-on-review', 1],
    // With a report that was signed.
    ['signatures', 2],
    ['signature-challenges', 1],
    ['audit-events', undefined],
    ['roles-and-training', undefined],
    ['attachment-bytes', undefined],
    ['workflow-histories', undefined],
  ]);
  await verified();
  expect(done.counts).toMatchObject(counts);
});

test('search finds nothing of the person, and the index keeps no older version of the ticket', async () => {
  const indexAll = async (): Promise<void> => {
    while (await store.search.index());
  };
  const found = async (q: string) =>
    (await store.search.query(adm, { q, limit: 5 })).map(({ no }) => no).sort();
  const { searchArticles, searchIndexes: indexes } = collectionsOf(client.db());
  await searchArticles.deleteMany({});
  const article = {
    tenant,
    no: 'K-1',
    title: 'Contacts',
    text: 'Ask Quirina Zwick',
    visibility: 'public',
  } as const;
  await searchArticles.insertOne({ _id: `${tenant}/K-1`, ...article });
  await indexAll();
  expect([await found('Quirina'), await found('alone')]).toEqual([['K-1', 'T-1001'], ['T-1001']]);
  const [before] = (await indexes.findOne({ _id: tenant }))?.segments ?? [];
  await confirmed();
  await finish();
  expect([await found('Quirina'), await found('alone')]).toEqual([[], []]);
  await indexAll();
  expect((await indexes.findOne({ _id: tenant }))?.segments).not.toContainEqual(before);
  expect(await found('picking')).toEqual(['T-1001']);
});

test('the id stays under a pseudonym; rota and group go on without; nobody signs in', async () => {
  await confirmed();
  await take();
  expect(await store.registers.get(adm, 'people', person)).toEqual({
    id: person,
    name: expect.stringMatching(/^erased person [\da-f]{8}$/),
    roles: [],
    groups: [],
    customer: 'acme',
    locale: 'zh-CN',
    timeZone: 'Asia/Shanghai',
    contacts: {},
  });
  expect(await store.registers.get(adm, 'groups', 'wms')).toMatchObject({ members: ['p-8'] });
  expect(await store.registers.get(adm, 'rotas', 'nights')).toMatchObject({ people: ['p-8'] });
  expect(await store.identity.logins.ofPerson(tenant, person)).toEqual([]);
  expect(await store.identity.sessions.find('token-7')).toBeUndefined();
  const [grant] = await store.identity.grants.ofPerson(adm, person);
  expect(grant).toMatchObject({ revokedAt: now });
  expect((await store.keys.list(adm))[0]).toMatchObject({ person, revokedAt: now });
  // The letter that was not sent is gone; of those that were, one was not the person's.
  const letters = (await store.deliveries.list(adm, { limit: 50 })).items;
  expect(letters.map(({ address, state }) => [address, state])).toEqual([
    ['', 'sent'],
    ['chen@acme.example', 'sent'],
  ]);
});

test('messages of the person are gone as a whole, those of others lose the person only', async () => {
  await confirmed();
  await finish();
  const { items } = await store.tickets.timeline(adm, 'T-1001', { limit: 10 });
  const { name } = await store.registers.get(adm, 'people', person);
  expect(items.map(({ data }) => data.text)).toEqual([
    undefined,
    '[erased]',
    `${name} (${name}, ${name}) asked; call ${name}`,
  ]);
  const found = await store.tickets.get(adm, 'T-1001');
  expect(found?.record.requester).toEqual({ name });
});

test('whoever else has the name keeps it', async () => {
  const other = {
    id: 'p-9',
    name: 'Quirina Zwick',
    roles: [],
    groups: [],
    locale: 'en' as const,
    timeZone: 'UTC',
    contacts: {},
  };
  await store.registers.put(adm, 'people', [other], undefined);
  await confirmed();
  await finish();
  expect(await store.registers.get(adm, 'people', 'p-9')).toMatchObject({ name: 'Quirina Zwick' });
  expect(await erasure()).toMatchObject({ state: 'done' });
});

test('ended between any two pages it goes on and ends the same', async () => {
  await confirmed();
  for (let page = 0; (await erasure()).state === 'running'; page += 1) {
    expect(page).toBeLessThan(200);
    // Whoever held the lease is gone: what it had read counts for nothing.
    clock.now += leaseMs + 1;
    expect(await take(1)).toBe(1);
  }
  await finish();
  expect(await left()).toEqual(['challenges', 'migrationReports', 'signatures']);
  expect((await erasure()).counts).toMatchObject(counts);
  await verified();
});

test('an erasure that format 6 left among the record types skips none of them', async () => {
  await confirmed();
  await take(3);
  await client
    .db()
    .collection('erasures')
    .updateMany({}, { $set: { step: 'surveys' } });
  await client
    .db()
    .collection('storeInfo')
    .updateMany({}, { $set: { format: 6 } });
  // The seeded row is no rule, and the set-up would migrate it as one.
  await client.db().collection('ticketRules').deleteMany({});
  await store.ensureIndexes();
  clock.now += leaseMs + 1;
  await finish();
  expect(await left()).toEqual(['challenges', 'migrationReports', 'signatures']);
});

test('ended before any write of a page, nothing of that page stands, and the end is the same', async () => {
  await confirmed();
  const rows = collectionsOf(client.db());
  let deaths = 0;
  for (let turn = 0; (await erasure()).state === 'running'; turn += 1) {
    expect(turn).toBeLessThan(400);
    clock.now += leaseMs + 1;
    const job = await leaseErasure(store, clock.now, leaseMs);
    if (!job) throw new Error('nobody goes on');
    // First before its first write, then before its second: until a page is short enough to come through.
    for (let writes = 1; ; writes += 1) {
      const context = { rows: mortal(rows, writes), transact: transactor(client), now: () => clock.now };
      const before = await erasure();
      const outcome = await erasureRepository(context, recordTypes)
        .page(job, leaseMs)
        .then(
          () => 'through',
          () => 'dead',
        );
      if (outcome === 'through') break;
      deaths += 1;
      expect(await erasure()).toEqual(before);
    }
  }
  expect(deaths).toBeGreaterThan(60);
  await finish();
  expect(await left()).toEqual(['challenges', 'migrationReports', 'signatures']);
  expect((await erasure()).counts).toMatchObject(counts);
  await verified();
});

test('collections longer than a page are swept to their end, and no other vendor’s', async () => {
  const credits = client.db().collection<{ _id: string; tenant: string; text: string }>('credits');
  const rowsOf = (of: string) =>
    Array.from({ length: 450 }, (_, i) => ({
      _id: `${of}/x-${i}`,
      tenant: of,
      text: `${i} for Quirina Zwick`,
    }));
  await credits.insertMany([...rowsOf(tenant), ...rowsOf('south')]);
  await confirmed();
  await finish();
  expect((await erasure()).counts).toMatchObject({ credits: 451 });
  expect(await credits.countDocuments({ text: /Quirina/ })).toBe(450);
  expect(await credits.countDocuments({ tenant: 'south', text: /Quirina/ })).toBe(450);
});

test('of two that hold the same place one takes the page', async () => {
  await confirmed();
  const job = await leaseErasure(store, clock.now, leaseMs);
  if (!job) throw new Error('nothing to carry out');
  const next = await Promise.all([store.erasures.page(job, leaseMs), store.erasures.page(job, leaseMs)]);
  expect(next.filter((one) => one !== undefined)).toHaveLength(1);
});

test('an open ticket is swept at once, and so is each write of its workflow until it is archived', async () => {
  const { no, archive, writeAgain } = await seedTicket(store, 1_002);
  const listed = async () => JSON.stringify(await store.tickets.list(adm, { limit: 9 }));
  expect(await listed()).toMatch(/quirina/i);
  await confirmed();
  await finish();
  expect(await erasure()).toMatchObject({ state: 'waiting', remaining: [`ticket/${no}`] });
  expect(await listed()).not.toMatch(/quirina/i);
  await writeAgain();
  expect(await left()).not.toContain('tickets');
  expect((await erasure()).retained).toContainEqual(expect.objectContaining({ what: 'search-terms' }));
  clock.now += 3_600_000;
  await finish();
  expect(await erasure()).toMatchObject({ state: 'waiting' });
  await archive();
  clock.now += 3_600_000;
  await finish();
  expect(await erasure()).toMatchObject({ state: 'done', remaining: [] });
  expect(await left()).toEqual(['challenges', 'migrationReports', 'signatures']);
  await verified();
});

test('who asked, who confirmed and what was erased stand in the trail, by ids', async () => {
  await confirmed();
  await take();
  const { items } = await store.audit.stream(adm, `erasure/${person}`, { limit: 100 });
  const actions = items.map(({ action, actor }) => `${action} ${actor.id}`);
  expect(actions.slice(0, 2)).toEqual(['erasure.asked adm', 'erasure.confirmed sec']);
  expect(actions.at(-1)).toBe('erasure.erased perennial');
  const last = JSON.stringify(items.at(-1));
  expect(last).toContain('/counts/audit-values');
  expect(traces.some((trace) => last.includes(trace)) || last.includes(secretText)).toBe(false);
});

test.each([
  [
    'the same person',
    scopeOf('adm'),
    /Someone other than the requester must confirm, regardless of the account used\./,
  ],
  ['the person it is about', scopeOf(person), /Ask another administrator\./],
  [
    'a key in somebody’s name',
    { ...adm, actor: { id: 'sec', kind: 'person', role: 'administrator' } } as const,
    /Sign in/,
  ],
])('%s does not confirm', async (_, by, why) => {
  await store.erasures.ask(adm, person, 'asked by letter');
  await expect(store.erasures.confirm(by, person)).rejects.toThrow(why);
  expect(await erasure()).toMatchObject({ state: 'asked' });
  expect(await take()).toBe(0);
});

test('called off it waits for nobody, and may be asked for anew', async () => {
  await store.erasures.ask(adm, person, 'asked by letter');
  await expect(store.erasures.ask(sec, person, 'again')).rejects.toThrow(
    /The erasure of p-7 is already asked\./,
  );
  await store.erasures.cancel(sec, person, 'a mistake');
  await expect(store.erasures.confirm(sec, person)).rejects.toThrow(/is cancelled/);
  await store.erasures.ask(sec, person, 'after all');
  expect(await store.erasures.confirm(adm, person)).toMatchObject({ state: 'running' });
});

test('nothing brings an erased person back', async () => {
  await confirmed();
  const row = {
    id: person,
    name: 'Quirina Zwick',
    roles: [],
    groups: [],
    locale: 'en' as const,
    timeZone: 'UTC',
    contacts: {},
  };
  const login = { account: 'account-8', person, email: 'new@zwick.example' };
  const link = { person, purpose: 'invitation', email: 'new@zwick.example', expiresAt: now + 1_000 } as const;
  for (const back of [
    () => store.registers.put(adm, 'people', [row], 'come back'),
    () => store.identity.logins.attach(adm, login),
    () => store.identity.links.create(adm, link, { reason: 'come back' }),
  ])
    await expect(back()).rejects.toMatchObject({ code: 'erasure.conflict' });
});

test('another vendor has no such person', async () => {
  await expect(store.erasures.ask(scopeOf('adm', 'south'), person, 'r')).rejects.toMatchObject({
    code: 'notFound',
  });
  expect(await store.erasures.get(scopeOf('adm', 'south'), person)).toBeUndefined();
});

test('what only the person holds has to be handed over first, each named', async () => {
  const put = store.registers.put;
  await put(adm, 'groups', [{ id: 'dba', name: 'Data', lead: person, members: [] }], undefined);
  const rota = {
    id: 'solo',
    name: 'Solo',
    timeZone: 'UTC',
    people: [person],
    startsOn: '2026-01-01',
    handover: '09:00',
    everyDays: 7,
    swaps: [],
  };
  await put(adm, 'rotas', [rota], undefined);
  const caught = store.erasures.ask(adm, person, 'asked by letter');
  await expect(caught).rejects.toMatchObject({
    code: 'erasure.handOver',
    details: {
      errors: [
        { path: '/groups/dba', code: 'group.lead' },
        { path: '/rotas/solo', code: 'rota.only' },
      ],
    },
  });
  expect(await store.erasures.get(adm, person)).toBeUndefined();
});

test('a collected log is searched too', async () => {
  const id = await store.collectorRuns.start(adm, { id: 'plant', customer: 'acme' }, undefined, []);
  const run = await store.collectorRuns.get({ tenant, id });
  const line = 'ERROR posting by 屈蕊娜 (13712345678) failed';
  await store.collectorRuns.addResult(run, {
    id: 'collector/log/1',
    kind: 'log',
    output: line,
    anomalies: [{ kind: 'errors', detail: line }],
  });
  await confirmed();
  await finish();
  expect((await foundIn(client.db())).join()).not.toContain('collector');
  expect(await collectionsOf(client.db()).collectorOutputs.findOne({ run: id })).toMatchObject({
    expiresAt: expect.any(Date),
    result: { output: expect.stringContaining('ERROR posting by') },
  });
});
