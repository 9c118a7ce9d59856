import { aReport, signedLoad, someMeasured } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, test } from 'vitest';

const uri = freshDatabase();
let store: Store;
let client: mongoose.mongo.MongoClient;
beforeAll(async () => {
  store = openStore({ uri });
  await store.ensureIndexes();
  client = await new mongoose.mongo.MongoClient(uri).connect();
});
afterAll(async () => {
  await client.close();
  await store.close();
});

/** A run that was opened, and what was measured of it. */
const opened = async () => {
  const scope: Scope = { tenant: freshName('north'), actor: systemActor, requestId: 'test' };
  const opening = aMigration({ tenant: scope.tenant });
  await store.migrations.open(scope, opening);
  const { no } = opening.record;
  await store.migrationReports.note(scope.tenant, no, someMeasured());
  return { scope, no, report: aReport() };
};

test('a report is made of the trail, the plan and what was measured; the newest measurement counts', async () => {
  const { scope, no } = await opened();
  const [, items] = someMeasured();
  if (!items) throw new Error('nothing was measured');
  const rows = { read: 100, written: 99, quarantined: 0, merged: 1 };
  await store.migrationReports.note(scope.tenant, no, [{ ...items, rows }]);
  const stored = await store.migrationReports.read(scope, no);
  expect(stored).not.toHaveProperty('sealedAt');
  expect(stored?.report).toMatchObject({
    no,
    state: 'interim',
    title: 'acme-2026',
    plans: [{ version: 1 }],
    ledger: { total: rows },
  });
  expect((await store.migrationReports.sources(scope, no))?.faults).toEqual([]);
});

test('the first seal stays, and its hash is in the trail', async () => {
  const { scope, no, report } = await opened();
  const sealed = await store.migrationReports.seal(scope.tenant, report);
  expect(await store.migrationReports.seal(scope.tenant, { ...report, title: 'another' })).toEqual(sealed);
  expect(await store.migrationReports.read(scope, no)).toEqual(sealed);
  const trail = await store.migrationReports.trail(scope, no);
  expect(trail).toMatchObject({ recorded: sealed.hash, issued: [], events: 1 });
});

test('a file that was made of it is known by its hash', async () => {
  const { scope, no, report } = await opened();
  await store.migrationReports.seal(scope.tenant, report);
  const file = 'b'.repeat(64);
  await store.exports.note(
    scope,
    { what: 'migration-report', format: 'pdf', of: no, rows: 1, file },
    `migration-report/${no}`,
  );
  expect((await store.migrationReports.trail(scope, no)).issued).toMatchObject([{ file, format: 'pdf' }]);
});

test('another vendor and another customer have no report of it', async () => {
  const { scope, no, report } = await opened();
  await store.migrationReports.seal(scope.tenant, report);
  for (const foreign of [
    { ...scope, tenant: freshName('south') },
    { ...scope, customer: 'bohai' },
  ]) {
    expect(await store.migrationReports.read(foreign, no)).toBeUndefined();
    expect(await store.migrationReports.sources(foreign, no)).toBeUndefined();
    expect((await store.migrationReports.trail(foreign, no)).recorded).toBeUndefined();
  }
});

test('a measurement that was changed behind the trail is named', async () => {
  const { scope, no } = await opened();
  await client
    .db()
    .collection('migrationMeasured')
    .updateOne(
      { tenant: scope.tenant, 'measured.table': 'items', 'measured.load': 'load' },
      { $set: { 'measured.rows.written': 97 } },
    );
  const sources = await store.migrationReports.sources(scope, no);
  expect(sources?.faults).toEqual(['what was measured of load/table/items is not what was recorded then']);
});

test('the words with which a row was left out may be erased: the measurement is still what it was', async () => {
  const { scope, no } = await opened();
  await client
    .db()
    .collection('migrationMeasured')
    .updateOne(
      { tenant: scope.tenant, 'measured.table': 'items', 'measured.load': 'load' },
      { $set: { 'measured.held.0.why': 'erased' } },
    );
  expect((await store.migrationReports.sources(scope, no))?.faults).toEqual([]);
});

/** The table `items` as it is measured `laterMs` after the first time. */
const itemsAgain = (laterMs, written) => {
  const [, items] = someMeasured();
  return { ...items, at: items.at + laterMs, rows: { ...items.rows, written } };
};

test('the latest measurement counts, whether it was stored alone or in a batch', async () => {
  const { scope, no } = await opened();
  const reports = store.migrationReports;
  const before = await reports.measured(scope.tenant, no);
  const other = { ...itemsAgain(1, 7), table: 'other' };
  for (const [measured, asBatch] of [
    [[itemsAgain(1, 1), other], true],
    [[itemsAgain(2, 2)], false],
    [[itemsAgain(3, 3)], true],
    [[itemsAgain(4, 4), other], true],
    [[itemsAgain(4, 5)], false],
  ]) {
    await reports.note(scope.tenant, no, measured, { asBatch });
    const tables = await reports.measured(scope.tenant, no, 'table');
    expect(tables.filter(({ load }) => load === 'load')).toEqual([measured[0], other]);
    const sources = await reports.sources(scope, no);
    expect(sources.measured).toHaveLength(before.length + 1);
    expect(sources.measured).toContainEqual(measured[0]);
    expect(sources.faults).toEqual([]);
  }
});

test.each([
  ['a count', { 'measured.batch.0.rows.written': 97 }, 1],
  ['a time', { 'measured.batch.0.at': 0 }, 1],
  ['an erased reason', { 'measured.batch.0.held.0.why': 'erased' }, 0],
])('a batch is checked against the audit trail: %s', async (_name, $set, faults) => {
  const { scope, no } = await opened();
  await store.migrationReports.note(scope.tenant, no, [itemsAgain(1, 1)], { asBatch: true });
  const { modifiedCount } = await client
    .db()
    .collection('migrationMeasured')
    .updateOne({ tenant: scope.tenant, 'measured.part': 'batch' }, { $set });
  expect(modifiedCount).toBe(1);
  expect((await store.migrationReports.sources(scope, no)).faults).toHaveLength(faults);
});

test.each([
  ['load/batch/', { 'measured.part': 'batch' }],
  ['load/table/items', { 'measured.table': 'items', 'measured.load': 'load' }],
])('a deleted measurement is a fault: %s', async (part, filter) => {
  const { scope, no } = await opened();
  await store.migrationReports.note(scope.tenant, no, [itemsAgain(1, 1)], { asBatch: true });
  await client
    .db()
    .collection('migrationMeasured')
    .deleteOne({ tenant: scope.tenant, ...filter });
  const { faults } = await store.migrationReports.sources(scope, no);
  expect(faults).toEqual([expect.stringContaining(part)]);
});

test('a measurement that is written while the sources are read is no fault', async () => {
  const { scope, no } = await opened();
  let isWriting = true;
  const write = async () => {
    for (let i = 1; i <= 30; i += 1) await store.migrationReports.note(scope.tenant, no, [itemsAgain(i, i)]);
  };
  const writing = write().finally(() => {
    isWriting = false;
  });
  const faults = [];
  while (isWriting) faults.push(...(await store.migrationReports.sources(scope, no)).faults);
  await writing;
  expect(faults).toEqual([]);
});

test('the approval that let rows be left out is among the sources', async () => {
  const { scope, no } = await opened();
  const record = { ...signedLoad(), tenant: scope.tenant, no: `${no}.rows-1.1`, signatures: [] };
  await store.approvals.flush({ workflowId: 'w', runId: 'run', events: [], deliveries: [], record });
  const measured = someMeasured().map(({ held = [], ...one }) => ({
    ...one,
    held: held.map((rows) => ({ ...rows, approval: record.no })),
  }));
  await store.migrationReports.note(scope.tenant, no, measured);
  expect((await store.migrationReports.sources(scope, no))?.approvals).toMatchObject([{ no: record.no }]);
});

test('a signature nobody made is a fault of the report, not a name in it', async () => {
  const { scope, no } = await opened();
  const approval = { ...signedLoad(), tenant: scope.tenant, no: `${no}.load.1` };
  const flush = { workflowId: approval.workflow.id, runId: 'run', events: [], deliveries: [] };
  await store.approvals.flush({ ...flush, record: approval });
  const run = await store.migrations.get(scope, no);
  if (!run) throw new Error('the run is gone');
  const asked = { ...run, seq: 2, rev: 2 };
  const data = { approval: approval.no, gate: 'load', attempt: 1, policy: 'change' };
  await store.migrations.flush({
    ...flush,
    workflowId: run.workflow.id,
    record: asked,
    events: [{ seq: 2, kind: 'approval-requested', at: 1, actor: { id: 'system', kind: 'system' }, data }],
  });
  const sources = await store.migrationReports.sources(scope, no);
  expect(sources?.faults).toEqual([
    `a signature of ${approval.no} is not what was recorded when it was made`,
  ]);
});
