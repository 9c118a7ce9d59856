import { openStore } from '@perennial/features/open-store';
import { bareDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { openClient } from '../../core/client.ts';
import { collectionsOf } from '../../core/collections.ts';
import { transactor } from '../../core/transaction.ts';
import { scheduleJob, syncRecordJobs } from './write.ts';

const uri = bareDatabase();
const store = openStore({ uri });
const client = openClient(uri, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 4 });
const rows = collectionsOf(client.db());
const transact = transactor(client);
const tenant = 'north';
beforeAll(() => store.ensureIndexes());
beforeEach(async () => void (await rows.jobs.deleteMany()));
afterAll(() => Promise.all([store.close(), client.close()]));

const lease = async (at: number, limit = 1_000): Promise<string[]> =>
  (await store.jobs.lease(at, 30_000, limit)).map((job) => `${job.kind}/${job.tenant}/${job.id}`);

test('a page goes before its tenant’s backlog, which delays no other tenant', async () => {
  await transact(async (session) => {
    for (let i = 0; i < 50; i += 1) await scheduleJob(rows, session, 'erasure', { tenant, id: `p${i}` }, i);
    await scheduleJob(rows, session, 'paging', { tenant, id: 'T-1' }, 90);
    await scheduleJob(rows, session, 'erasure', { tenant: 'south', id: 'p1' }, 99);
  });
  expect((await lease(100, 2)).sort()).toEqual(['erasure/south/p1', 'paging/north/T-1']);
});

const job = { tenant, id: 'CU-1' };
const save = (isOpen: boolean) =>
  transact((session) => syncRecordJobs(rows, session, 'customization', { ...job, isOpen }));

test('a record that is saved while its job runs is due again, until it is closed', async () => {
  await save(true);
  expect(await lease(1)).toHaveLength(1);
  await store.jobs.setDue('customization', job, 9_000);
  expect(await lease(2)).toEqual([]);
  await save(true);
  expect(await lease(2)).toEqual(['customization/north/CU-1']);
  await save(false);
  await store.jobs.setDue('customization', job, 0);
  expect(await lease(Infinity)).toEqual([]);
});

test('a job that is postponed after a save has begun is due when that commits', async () => {
  await save(true);
  let postponed: Promise<void> | undefined;
  await transact(async (session) => {
    // In this snapshot the job is already due, so setting `dueAt` alone would write nothing.
    await rows.jobs.findOne({}, { session });
    postponed ??= store.jobs.setDue('customization', job, 9_000);
    await postponed;
    await syncRecordJobs(rows, session, 'customization', { ...job, isOpen: true });
  });
  expect(await lease(1)).toHaveLength(1);
});

test('an issue that changes while its job finishes stays queued', async () => {
  const _id = 'north/M-1/late/load';
  await rows.migrationIssues.insertOne({ _id, tenant, time: 1, gone: false, state: 'queued', dueAt: 0 });
  const task = await store.migrationIssues.pending(_id);
  await rows.migrationIssues.updateOne({ _id }, { $set: { gone: true } });
  await store.migrationIssues.done(task, 'T-1');
  expect(await lease(1)).toEqual([`migration-issue/${_id}`]);
  await store.migrationIssues.done(await store.migrationIssues.pending(_id), 'T-1');
  expect(await lease(Infinity)).toEqual([]);
});

const queued = { state: 'queued', dueAt: 50 };
const open = { isOpen: true, dueAt: 50 };
/** The queue fields of a pending row of each kind, as format 6 stores them. */
const released = [
  ['paging', 'pagings', queued],
  ['erasure', 'erasures', queued],
  ['sla-recalculation', 'runs', queued],
  ['migration-issue', 'migrationIssues', queued],
  ['change-notice', 'changeNotices', { ...queued, _id: 'north/change/C-1/acme/hash', notice: { no: '1' } }],
  ['drill', 'protectionJobs', { ...queued, _id: 'drill/north/1', kind: 'drill', no: '1' }],
  [
    'security-review',
    'protectionJobs',
    { ...queued, _id: 'security-review/north/1', kind: 'security-review', no: '1' },
  ],
  ['health-check', 'healthChecks', open],
  ['customization', 'customizations', open],
  ['dashboard-delivery', 'dashboards', open],
  ['assessment', 'assessments', open],
  ['annual-review', 'annualReviews', open],
  ['contract-year', 'contractYears', open],
] as const;

test.each([
  ['format 1', () => rows.storeInfo.deleteMany()],
  ['format 6', () => rows.storeInfo.replaceOne({ _id: 'store' }, { format: 6 })],
  ['format 7 without the outbox', () => rows.jobs.drop()],
  [
    'format 7 whose back-fill was interrupted',
    () => rows.storeInfo.replaceOne({ _id: 'store' }, { format: 7 }),
  ],
])('a store of %s keeps every pending job and its due time', async (_, downgrade) => {
  for (const [, collection] of released) await rows[collection].deleteMany();
  for (const [kind, collection, fields] of released)
    await rows[collection].insertMany([
      { _id: 'north/1', tenant, ...fields },
      { _id: `north/ended-${kind}`, tenant, state: 'settled', isOpen: false, dueAt: 0 },
    ]);
  // More than one batch. A record that was saved after its last lease has no `dueAt`.
  await rows.dashboards.insertMany(
    Array.from({ length: 250 }, (_, i) => ({ _id: `north/DB-${i}`, tenant, isOpen: true })),
  );
  await downgrade();
  await store.checkSetUp();
  expect(await lease(49)).toHaveLength(250);
  expect((await lease(50)).sort()).toEqual(released.map(([kind]) => `${kind}/north/1`).sort());

  await store.jobs.finish('drill', { tenant, id: '1' });
  await store.ensureIndexes();
  expect(await lease(51)).toEqual([]);
});
