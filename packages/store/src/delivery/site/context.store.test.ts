/** The newest open tickets of a site, found without sorting the whole site. */

import type { TicketStateName } from '@perennial/domain/desk/ticket/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import { rowOf } from '../../desk/ticket/row.ts';
import { openAt } from '../../testing/open-at.ts';

const tenant = 'north';
const scope: Scope = { tenant, actor: systemActor, requestId: 'test' };
const { record } = aTicket();
const newest = 6_000;
let store: Store;
let client: mongoose.mongo.MongoClient;

const rowAt = (number: number, site: string, state: TicketStateName = 'new', customer = 'acme') =>
  rowOf({ ...record, tenant, no: `T-${number}`, number, site, state, customer }, number);
const contextOf = (vendor, site, maxTickets = 20) =>
  store.tickets.siteContext(vendor, site, { before: 0, maxTickets });
const runsAt = async (vendor, site) => (await contextOf(vendor, site)).runningWork;
const numbers = (from: number, to: number, step: number): number[] =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, i) => from + i * step);

beforeAll(async () => {
  const uri = freshDatabase();
  store = openStore({ uri });
  await store.ensureIndexes();
  client = new mongoose.mongo.MongoClient(uri);
  const { tickets, counters } = collectionsOf(client.db());
  await counters.insertOne({ _id: `${tenant}/ticket`, value: newest - 1_000 });
  await tickets.insertMany([
    ...numbers(1_001, newest, 2).map((n) => rowAt(n, 'busy')),
    ...numbers(5_800, newest, 2).map((n) => rowAt(n, 'quiet', n % 4 === 0 ? 'closed' : 'cancelled')),
    ...[1_002, 3_000, 5_702].map((n) => rowAt(n, 'quiet', 'waiting')),
    rowAt(5_704, 'quiet', 'new', 'bohai'),
  ]);
});
afterAll(() => Promise.all([store.close(), client.close()]));

test('a busy site shows its newest', async () => {
  const found = await openAt(store, scope, 'busy', 200);
  expect(found).toEqual(
    numbers(5_601, 5_999, 2)
      .map((n) => `T-${n}`)
      .reverse(),
  );
});

test('a quiet site shows what it has, however old', async () => {
  expect(await openAt(store, scope, 'quiet', 50)).toEqual(['T-5704', 'T-5702', 'T-3000', 'T-1002']);
  expect(await openAt(store, scope, 'quiet', 3)).toEqual(['T-5704', 'T-5702', 'T-3000']);
});

test("another vendor's site is empty", async () => {
  expect(await openAt(store, { ...scope, tenant: 'south' }, 'busy', 50)).toEqual([]);
});

test('the runs at a site are those that are open and have reached it', async () => {
  const migration = aMigration({ tenant });
  await store.migrations.open(scope, migration);
  const { site, no } = migration.record;
  await collectionsOf(client.db()).siteUpgrades.insertMany([
    { tenant, site, upgrade: 'U-1001', open: false, state: 'upgraded' },
    { tenant, site, upgrade: 'U-1002', open: true, state: 'blocked' },
    { tenant, site, upgrade: 'U-1003', open: true, state: 'planned' },
  ]);
  expect(await runsAt(tenant, site)).toEqual([no, 'U-1002']);
  expect(await runsAt(tenant, 'busy')).toEqual([]);
  expect(await runsAt('south', site)).toEqual([]);
});

test('a site has one history, newest first, of whatever changed it', async () => {
  const rows = collectionsOf(client.db());
  const site = 'plant';
  const hour = (n) => Date.UTC(2026, 0, 1, n);
  const entry = (id, at) => ({ tenant, site, register: 'changes', id, row: { what: id, at } });
  await rows.registers.insertMany([
    ...numbers(1, 205, 1).map((n) => entry(`c-${n}`, new Date(hour(n)).toISOString())),
    entry('east', '2026-01-09T20:30:00.123456+08:00'),
    entry('planned', '2027-01-01T00:00:00Z'),
  ]);
  const fixed = (number, more, checks = []) => {
    const fix = { summary: 'a fix', appliedAt: hour(number), checks };
    return rowOf({ ...record, tenant, site, no: `T-${number}`, number, fix, ...more }, number);
  };
  await rows.archive.insertOne(fixed(206, { changeRecord: { what: 'Rule 12' } }));
  await rows.tickets.insertMany([
    fixed(207, { module: 'payroll' }),
    fixed(208, { changeRecord: { noChange: 'advice' } }),
    fixed(209, {}, [{ result: 'fail' }]),
  ]);
  const stages = [{ stage: 'apply', startedAt: hour(210) }];
  await rows.siteUpgrades.insertMany([
    { tenant, site, upgrade: 'U-1', record: { from: '1', to: '2', stages } },
    { tenant, site, upgrade: 'U-2', record: { from: '2', to: '3', stages: [] } },
  ]);
  await rows.migrations.insertMany([
    { tenant, site, record: { no: 'M-1', title: 'Go-live', phases: [], cutover: { flippedAt: hour(211) } } },
    { tenant, site, record: { no: 'M-2', title: 'Not begun', phases: [] } },
  ]);
  const history = async (query) => {
    const found = await store.tickets.changesAt(tenant, site, { before: hour(300), ...query });
    return found.map(({ what }) => what);
  };
  expect(await history({ limit: 6 })).toEqual(['Go-live', '1 → 2', 'a fix', 'Rule 12', 'c-205', 'east']);
  expect(await history({ limit: 1, before: hour(209), module: record.module })).toEqual(['Rule 12']);
});
