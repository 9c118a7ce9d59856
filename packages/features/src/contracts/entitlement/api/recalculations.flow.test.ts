/**
 * `format-6.jsonl` holds rows that commit a8d01b63 wrote for a contract from 15 February 2024, with one migration, one
 * report and one training a year, and credits of 200 capped at 300 a month. It counted all of them by the calendar.
 */
import { readFileSync } from 'node:fs';
import { withClient } from '@perennial/store/core/bulk-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../../../testing/preventive.ts';

let t: Awaited<ReturnType<typeof openPreventive>>;
const path = '/v1/contracts/acme-c/recalculations';

const migrate = async (rows = []) => {
  await withClient(t.world.uri, async (client) => {
    for (const [name, row] of rows) await client.db().collection(name).insertOne(row);
    await client
      .db()
      .collection('storeInfo')
      .updateOne({}, { $set: { format: 6 } });
  });
  await t.store.ensureIndexes();
};

beforeAll(async () => {
  t = await openPreventive();
  const lines = readFileSync(`${import.meta.dirname}/testing/format-6.jsonl`, 'utf8')
    .trim()
    .split('\n');
  await migrate(lines.map((line) => JSON.parse(line)));
});
afterAll(() => t.close());

const total = (amounts) => amounts.reduce((sum, { amount }) => sum + amount, 0);
const money = async () => ({
  overage: total(await t.store.entitlements.charges(t.scope, { id: 'acme-c' })),
  credits: total((await t.store.credits.list(t.scope, { limit: 9 })).items.map(({ credit }) => credit)),
});
const listed = async () =>
  (await t.say('owen', 'GET', path)).json.items.map(({ lines }) =>
    lines
      .map(({ subject, before, after, needsSignature }) => [subject, before, after, needsSignature])
      .sort(),
  );

test('the migration lists every amount that changes, applies only those that favour the customer, and can be repeated', async () => {
  await migrate();
  expect(await listed()).toEqual([
    [
      ['T-1002', 0, 2_000_000, true],
      ['T-1004', 0, 100_000, true],
      ['T-1006.2.late', 20_000, 10_000, true],
      ['TS-1002', 500_000, 0, false],
    ],
  ]);
  expect(await money()).toEqual({ overage: 0, credits: 40_000 });
  const usedIn = async (year) =>
    (await t.say('owen', 'GET', `/v1/contract-years/acme-c.${year}`)).json.services.flatMap(
      ({ service, used }) => (used ? `${service} ${used}` : []),
    );
  expect(await usedIn(2024)).toEqual(['training 1', 'migration 2']);
  expect(await usedIn(2025)).toEqual(['training 1', 'reports 1']);
});

test('a ticket that was open during the migration closes, and is not billed unsigned', async () => {
  const { record } = await t.store.tickets.get(t.scope, 'T-1004');
  const event = {
    seq: 2,
    kind: 'closed',
    at: t.clock.now,
    notedAt: t.clock.now,
    actor: t.scope.actor,
    visibility: 'public',
    data: {},
    changes: [],
  };
  await t.store.tickets.flush({
    workflowId: 'ticket/north/T-1004',
    runId: 'run',
    record: { ...record, state: 'closed', seq: 2, rev: 2 },
    events: [{ ...event, seq: 1, kind: 'opened' }, event],
    archive: false,
  });
  expect(await t.store.entitlements.ofTicket(t.scope, 'T-1004')).toMatchObject({
    period: '2025-02-15..2026-02-14',
    drawn: 1,
    billed: 0,
  });
});

test('only the owner’s signature applies the rest', async () => {
  const { approval } = (await t.post('lei', `${path}/request`)).json;
  expect((await t.sign('pam', approval)).status).toBeGreaterThanOrEqual(400);
  expect(await money()).toEqual({ overage: 0, credits: 40_000 });
  await t.sign('owen', approval);
  expect(await money()).toEqual({ overage: 2_100_000, credits: 30_000 });
  expect((await t.post('lei', `${path}/request`)).status).toBe(409);
});

test('an amendment that changes the periods moves the work to them', async () => {
  const { version: _, ...contract } = await t.store.contracts.get(t.scope, 'acme-c');
  const amended = await t.store.contracts.put(
    t.scope,
    { ...contract, periods: 'calendar' },
    { reason: 'as signed' },
  );
  await t.store.recalculations.followAmendments({ tenant: 'north', ...amended });
  expect((await listed()).at(-1)).toEqual([['T-1002', 2_000_000, 0, false]]);
});
