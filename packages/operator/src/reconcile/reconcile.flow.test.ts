/** The store and Temporal after one of them was put back, with real workers. */

import { randomUUID } from 'node:crypto';
import { snapshot } from '@perennial/store/platform/audit/testing/snapshot';
import { commandMigration } from '@perennial/temporal/command-migration';
import { highestStarted } from '@perennial/temporal/highest-started';
import { startMigration } from '@perennial/temporal/start-migration';
import { startTicket } from '@perennial/temporal/start-ticket';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { someTerms } from '@perennial/testkit/flow/a-ticket';
import { agent, aPlan, aRecord } from '@perennial/testkit/flow/command';
import { workflowFaults } from '@perennial/testkit/flow/workflow-faults';
import { type FlowWorld, startFlowWorld } from '@perennial/worker/testing/flow-world';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { vendorIn } from './testing/vendor.ts';

let world: FlowWorld;
beforeAll(async () => {
  world = await startFlowWorld('reconcile');
});
afterAll(() => world.stop());

const until = (claim: () => Promise<void>) => vi.waitFor(claim, { timeout: 30_000, interval: 100 });

const aVendor = () => vendorIn(world);
const nothing = { recovered: [], restarted: [], unresolved: [] };
const noSite = expect.stringContaining('site acme-shanghai is not in the store');

test('what the store lost comes back from the workflows, without notifying anybody again', async () => {
  const v = await aVendor();
  const behind = await v.open();
  const restore = await snapshot(world.uri);
  await v.say(behind, 'respond', aPlan);
  const lost = await v.open({ number: 1_003 });
  await v.say(lost, 'acknowledge', {});
  const ended = await v.open({ number: 1_004, terms: someTerms({ reopenWithinMs: 1 }) });
  await v.say(ended, 'cancel', { reason: 'duplicate' });
  await world.temporal.client.workflow.getHandle(v.idOf(ended)).result();
  const migration = aMigration({ tenant: v.tenant });
  await world.store.migrations.open(v.scope, migration);
  await startMigration(world.temporal.client, { record: migration.record, taskQueue: world.queues.flow });
  const note = { id: randomUUID(), actor: agent, receivedAt: Date.now(), requestId: 'test' };
  await commandMigration(
    world.temporal.client,
    migration.record.workflow.id,
    { ...note, name: 'add-issue', body: { ticket: 'T-1001' } },
    20_000,
  );
  const numbers = ['T-1001', 'T-1003', 'T-1004'];
  const before = await Promise.all(numbers.flatMap((no) => [v.read(no), v.kinds(no)]));
  await v.listed(4);
  await restore();
  expect(
    await highestStarted(world.temporal.client, { kind: 'ticket', tenant: v.tenant, stem: 'T-' }, 1_002),
  ).toBe(1_004);

  const found = {
    recovered: ['M-1001', ...numbers],
    restarted: [],
    unresolved: [expect.stringContaining('the same plan file'), noSite, noSite, noSite],
  };
  expect(await v.reconcile(true)).toEqual(found);
  expect(await v.read('T-1003')).toBeUndefined();
  expect(await v.reconcile()).toEqual(found);
  expect(await Promise.all(numbers.flatMap((no) => [v.read(no), v.kinds(no)]))).toEqual(before);
  expect((await world.store.migrations.get(v.scope, 'M-1001'))?.issues).toEqual(['T-1001']);
  expect(await v.reconcile()).toMatchObject({ recovered: [], restarted: [] });
  const notices = await world.store.notices.lease(Date.now(), 1_000, 500);
  expect(notices.filter(({ record }) => record.tenant === v.tenant)).toHaveLength(1);
  expect(await world.store.tickets.nextNumber(v.tenant)).toBe(1_005);
});

test('events from before a restart come back too', async () => {
  const v = await aVendor();
  const ticket = await v.open();
  const restore = await snapshot(world.uri);
  await v.say(ticket, 'acknowledge', {});
  await workflowFaults.terminated(world.temporal.client, v.idOf(ticket));
  expect((await v.reconcile()).restarted).toEqual([ticket.no]);
  await v.say(ticket, 'respond', aPlan);
  await restore();
  expect((await v.reconcile()).unresolved).toEqual([noSite]);
  expect(await v.kinds(ticket.no)).toEqual(['opened', 'acknowledged', 'responded']);
});

test('events that no history has are listed', async () => {
  const v = await aVendor();
  const input = await v.stored({});
  const workflowId = v.idOf(input.record);
  const record = { ...input.record, seq: 4 };
  await startTicket(world.temporal.client, {
    ...record,
    workflowId,
    input: { ...input, record },
    taskQueue: 'unserved',
  });
  await world.store.starts.done(workflowId);
  expect((await v.reconcile(true)).unresolved).toContainEqual(
    expect.stringContaining('events 2 to 4 are in no history'),
  );
});

test('a workflow that finds the store behind fills the gap by itself', async () => {
  const v = await aVendor();
  const restore = await snapshot(world.uri);
  const ticket = await v.open();
  await v.say(ticket, 'acknowledge', {});
  await restore();
  await v.say(ticket, 'respond', aPlan);
  expect(await v.kinds(ticket.no)).toEqual(['opened', 'acknowledged', 'responded']);
  expect(await world.store.audit.verify(v.tenant, `ticket/${ticket.no}`)).toEqual({ events: 3 });
});

test('a command whose caller has not stored it yet is left to the relay, which also notifies', async () => {
  const v = await aVendor();
  const ticket = await v.open();
  await expect(
    v.say(ticket, 'acknowledge', {}, { flush: () => Promise.reject(new Error('killed')) }),
  ).rejects.toThrow('killed');
  await v.listed(1);
  expect((await v.reconcile()).recovered).toEqual([]);
  expect(await v.kinds(ticket.no)).toEqual(['opened']);
  await world.temporal.client.workflow.getHandle(v.idOf(ticket)).terminate('lost');
  expect((await v.reconcile()).recovered).toEqual([ticket.no]);
  expect(await v.kinds(ticket.no)).toEqual(['opened', 'acknowledged']);
});

test('a ticket whose workflow is gone goes on with its hold, its clocks and its approval', async () => {
  const v = await aVendor();
  const { client } = world.temporal;
  const held = await v.open({ level: 'P3' });
  await v.say(held, 'respond', aPlan);
  await v.say(held, 'hold', { on: 'customer', reason: 'waiting for logs' });
  const terms = someTerms({ approval: { classes: ['code'], types: [], policy: 'two-of-three' } });
  const approving = await v.open({ number: 1_002, level: 'P3', terms });
  await v.say(approving, 'triage', { class: 'code' });
  await v.say(approving, 'respond', aPlan);
  await v.say(approving, 'start', {});
  await v.say(approving, 'propose-fix', { summary: 'jobs replayed', changeRecord: aRecord });
  const approval = () => world.store.approvals.get(v.scope, 'T-1002.fix.1');
  await until(async () => expect(await approval()).toBeDefined());
  const approvalId = `approval/${v.tenant}/T-1002.fix.1`;
  for (const id of [v.idOf(held), v.idOf(approving), approvalId])
    await client.workflow.getHandle(id).terminate('lost');
  // Overdue, and never started.
  const { record: overdue } = await v.stored({ number: 1_003, openedAt: Date.now() - 2 * 3_600_000 });
  expect((await v.reconcile(true)).restarted).not.toContain(overdue.no);
  await world.store.starts.done(v.idOf(overdue));
  const before = await v.read(held.no);

  expect(await v.reconcile()).toEqual({
    ...nothing,
    restarted: ['T-1002.fix.1', 'T-1001', 'T-1002', 'T-1003'],
  });
  await v.say(held, 'updates', { text: 'still waiting', visibility: 'internal' });
  expect((await v.read(held.no))?.clocks).toEqual(before?.clocks);
  await v.say(held, 'resume', {});
  const [clock] = (await v.read(held.no))?.clocks ?? [];
  const [pause] = clock?.pauses ?? [];
  expect(clock?.dueAt).toBe(held.openedAt + 24 * 3_600_000 + (pause?.to ?? 0) - (pause?.from ?? 0));
  await until(async () => expect(await v.kinds(overdue.no)).toContain('clock-breached'));
  await v.say(approving, 'cancel', { reason: 'duplicate' });
  await until(async () => expect((await approval())?.state).not.toBe('pending'));
  expect(await v.reconcile()).toEqual(nothing);
});

test('two tickets that got one number never mix, and both go on after reconciling', async () => {
  const v = await aVendor();
  const restore = await snapshot(world.uri);
  const acme = await v.open();
  await v.say(acme, 'acknowledge', {});
  await v.listed(1);
  await restore();
  const { record: bohai } = await v.stored({}, { customer: 'bohai', title: 'of Bohai' });
  await expect(v.say(bohai, 'messages', { text: 'confidential' })).rejects.toMatchObject({
    code: 'flow.notStarted',
  });

  expect(await v.reconcile()).toEqual({
    recovered: ['T-1001'],
    restarted: ['T-1001', 'T-1001'],
    unresolved: ['notify acme that their T-1001 is now T-1002'],
  });
  await v.say(bohai, 'messages', { text: 'confidential' });
  await v.say({ ...acme, no: 'T-1002' }, 'respond', aPlan);
  expect([await v.read('T-1001'), await v.read('T-1002')]).toMatchObject([
    { customer: 'bohai', title: 'of Bohai' },
    { customer: 'acme', title: acme.title },
  ]);
  expect(await v.kinds('T-1001')).toEqual(['opened', 'message-received']);
  expect(await v.kinds('T-1002')).toEqual(['opened', 'acknowledged', 'responded']);
});
