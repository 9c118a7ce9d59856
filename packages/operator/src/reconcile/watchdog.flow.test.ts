/** Stalled tickets and approvals, with real workers. The watchdog's clock advances ten seconds with each pass. */
import { wakeUpDelay } from '@perennial/activities/desk/ticket/wake-up-delay';
import { personRow } from '@perennial/domain/customers/register/schema';
import { inboxItems } from '@perennial/features/customers/inbox/queries/items';
import { watchdogOf } from '@perennial/features/customers/recovery/watchdog/watchdog';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { createLogger } from '@perennial/service-kit/logger';
import { connectTemporal } from '@perennial/temporal/connect';
import { inspectWorkflow } from '@perennial/temporal/inspect';
import { startTicket } from '@perennial/temporal/start-ticket';
import { workerState } from '@perennial/temporal/workers';
import { aCommand } from '@perennial/testkit/flow/command';
import { workflowFaults } from '@perennial/testkit/flow/workflow-faults';
import { freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { openApproval } from '@perennial/worker/testing/approval';
import { type FlowWorld, startFlowWorld } from '@perennial/worker/testing/flow-world';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { checkWorkflows } from '../doctor/workflows.ts';
import { vendorIn } from './testing/vendor.ts';

let world: FlowWorld;
let client: FlowWorld['temporal']['client'];
let store: FlowWorld['store'];
beforeAll(async () => {
  world = await startFlowWorld('watchdog');
  ({
    store,
    temporal: { client },
  } = world);
});
afterAll(() => world.stop());

const hour = 3_600_000;
const note = (text) => ({ text, visibility: 'internal' });
const runOf = (workflowId) => inspectWorkflow(client, workflowId);

const aDesk = async (over = {}) => {
  const v = await vendorIn(world);
  const lead = {
    id: 'lei',
    name: 'Lei',
    roles: ['lead'],
    locale: 'en',
    contacts: { email: 'lei@example.com' },
  };
  await store.registers.put(v.scope, 'people', [personRow.parse(lead)], undefined);
  // The tests share a store, and each sweeps only its own records.
  const own =
    (list) =>
    async (...args) =>
      (await list(...args)).filter((id) => id.includes(v.tenant));
  const { open, overdue, sampleStalls, tenants } = store.watchdog;
  const watchdog = {
    ...store.watchdog,
    open: own(open),
    overdue: own(overdue),
    sampleStalls: own(sampleStalls),
    tenants: own(tenants),
  };
  let aheadMs = 0;
  const pass = watchdogOf(
    {
      store: { ...store, watchdog },
      client,
      dryRun: false,
      intakeUrl: 'http://intake',
      consoleUrl: 'http://console',
      taskQueue: world.queues.flow,
      now: () => Date.now() + aheadMs,
      logger: createLogger('watchdog', 'silent'),
      ...over,
    },
    'test',
  );
  const passes = async (count, stepMs = 10_000) => {
    for (let i = 0; i < count; i += 1) {
      aheadMs += stepMs;
      await pass();
    }
  };
  return {
    ...v,
    passes,
    untilRestarted: async (workflowId) => {
      const before = (await runOf(workflowId))?.runId;
      await expect.poll(() => passes(1).then(async () => (await runOf(workflowId))?.runId)).not.toBe(before);
    },
    mails: async () =>
      (await store.deliveries.list(v.scope, { limit: 99 })).items
        .filter(({ event }) => event === 'reminder')
        .map(({ recipient, payload }) => `${recipient}: ${payload.subject}`)
        .sort(),
    inbox: async () => {
      const scope = { ...v.scope, actor: { id: 'lei', kind: 'person', role: 'lead' } };
      const items = await inboxItems(
        { store, scope, now: Date.now(), locale: 'en' },
        { view: 'mine', days: 7 },
      );
      return [...items].filter(({ work }) => work.kind === 'stall').map(({ work }) => work.link);
    },
  };
};

const ways = ['stuck', 'cancelled', 'terminated', 'reset'];

test.each(ways)('a %s ticket goes on, and applies no command twice', async (way) => {
  const v = await aDesk();
  const ticket = await v.open();
  const first = aCommand('updates', note('first'));
  const send = () => ticketCommander(client, store, 20_000)(v.idOf(ticket), first, ticket);
  await send();
  await workflowFaults[way](client, v.idOf(ticket));
  await v.untilRestarted(v.idOf(ticket));
  await send();
  await v.say(ticket, 'acknowledge', {});
  expect(await v.kinds(ticket.no)).toEqual(['opened', 'note-added', 'acknowledged']);
  expect(await v.mails()).toEqual(['lei: The workflow of T-1001 was restarted']);
  const { runId } = await runOf(v.idOf(ticket));
  await v.passes(2, 6 * 60_000);
  expect((await runOf(v.idOf(ticket))).runId).toBe(runId);
  expect(await store.watchdog.stall(v.idOf(ticket))).toBeUndefined();
});

const anApproval = async (v) => {
  const approval = await openApproval(
    { client, plain: client, store, flow: world.queues.flow },
    { tenant: v.tenant },
  );
  await store.starts.done(approval.workflow.id);
  return approval;
};

test.each(ways)('a %s approval keeps its signatures, also one made meanwhile', async (way) => {
  const v = await aDesk();
  const approval = await anApproval(v);
  await approval.sign({ by: 'qiu', role: 'qa' });
  await workflowFaults[way](client, approval.workflow.id);
  await approval.made({ by: 'owen', role: 'customer-owner' });
  await v.untilRestarted(approval.workflow.id);
  await expect.poll(approval.actions).toEqual(['requested', 'signed', 'signed', 'approved']);
});

test('a ticket without a history is restarted, and its breach is dated when it was due', async () => {
  const v = await aDesk();
  const { record } = await v.stored({ openedAt: Date.now() - 2 * hour });
  await v.passes(3);
  expect(await runOf(v.idOf(record)), 'the relay still has its start').toBeUndefined();
  await store.starts.done(v.idOf(record));
  await v.untilRestarted(v.idOf(record));
  await expect.poll(() => v.kinds(record.no)).toContain('escalated');
  const { items } = await store.tickets.timeline(v.scope, record.no, { limit: 9 });
  expect(items.find(({ kind }) => kind === 'clock-breached').at).toBe(record.openedAt + hour);
});

test('a workflow from an older dump acknowledges nothing, and is replaced', async () => {
  const v = await aDesk();
  const input = await v.stored({});
  const { record: ticket } = input;
  const workflowId = v.idOf(ticket);
  const start = () =>
    startTicket(client, { ...ticket, workflowId, input, taskQueue: world.queues.flow, restart: true });
  await start();
  await store.starts.done(workflowId);
  await v.say(ticket, 'updates', note('kept'));
  await workflowFaults.terminated(client, workflowId);
  await start();
  const refusal = { code: 'flow.unavailable', message: expect.stringContaining('Nothing was saved') };
  await expect(v.say(ticket, 'updates', note('refused by the workflow'))).rejects.toMatchObject(refusal);
  const withOldRead = ticketCommander(client, store, 20_000)(
    workflowId,
    aCommand('updates', note('refused by the store')),
    ticket,
  );
  await expect(withOldRead).rejects.toMatchObject(refusal);
  // The workflow now has as many events as the store, but not the same ones.
  await expect(v.say(ticket, 'acknowledge', {})).rejects.toMatchObject(refusal);
  await client.workflow.getHandle(workflowId).signal('recover', Date.now());
  await v.untilRestarted(workflowId);
  await v.say(ticket, 'updates', note('new'));
  const { items } = await store.tickets.timeline(v.scope, ticket.no, { limit: 9 });
  expect(items.slice(1).map(({ data }) => data.text)).toEqual(['kept', 'new']);
});

test('after a reset that keeps the commands, the record follows its timeline', async () => {
  const v = await aDesk();
  const ticket = await v.open();
  for (const text of 'abcd') await v.say(ticket, 'updates', note(text));
  const { rev } = await v.read(ticket.no);
  await workflowFaults.reset(client, v.idOf(ticket));
  await expect
    .poll(async () => (await client.workflow.getHandle(v.idOf(ticket)).query('record')).seq)
    .toBe(5);
  await v.say(ticket, 'triage', { class: 'code' });
  expect(await v.read(ticket.no)).toMatchObject({ state: 'triaged', rev: rev + 1 });
});

test('after three restarts it gives up, and says so until a person has repaired it', async () => {
  const v = await aDesk();
  const workflowId = v.idOf(await v.open());
  for (let i = 0; i < 3; i += 1) {
    await workflowFaults.stuck(client, workflowId);
    await expect.poll(async () => (await runOf(workflowId)).trouble).toBe('failing');
    await v.untilRestarted(workflowId);
  }
  await workflowFaults.stuck(client, workflowId);
  await expect.poll(async () => (await runOf(workflowId)).trouble).toBe('failing');
  await v.passes(4, 30_000);
  expect((await runOf(workflowId)).trouble).toBe('failing');
  expect((await v.mails()).filter((mail) => mail.includes('stalled'))).toEqual([
    'lei: Action required: T-1001 is stalled',
  ]);
  expect(await v.inbox()).toEqual(['/tickets/T-1001']);
  expect(await checkWorkflows(store)).toMatchObject({
    status: 'failed',
    detail: expect.stringContaining(workflowId),
  });
  expect((await v.reconcile()).restarted).toEqual(['T-1001']);
  await v.passes(1);
  expect(await v.inbox()).toEqual([]);
  expect((await checkWorkflows(store)).detail).not.toContain(workflowId);
});

test('a workflow that only waits for a worker is not restarted', async () => {
  const v = await aDesk();
  const input = await v.stored({ level: 'P3', openedAt: Date.now() - 48 * hour });
  const workflowId = v.idOf(input.record);
  await startTicket(client, { ...input.record, workflowId, input, taskQueue: freshName('backlog') });
  await store.starts.done(workflowId);
  const before = await runOf(workflowId);
  await v.passes(4, 60_000);
  expect(await runOf(workflowId)).toEqual(before);
  expect(await store.watchdog.reported(v.tenant)).toMatchObject([{ fault: 'late' }]);
});

test('nothing is restarted while workers of two builds run', async () => {
  const name = freshName('rolling');
  const v = await aDesk({ taskQueue: name });
  const polling = new AbortController();
  const polls = Promise.allSettled(
    ['1@a#old', '2@a#new'].map((identity) =>
      client.withAbortSignal(polling.signal, () =>
        client.withDeadline(Date.now() + 60_000, () =>
          client.workflowService.pollWorkflowTaskQueue({
            namespace: client.options.namespace,
            taskQueue: { name },
            identity,
          }),
        ),
      ),
    ),
  );
  onTestFinished(() => {
    polling.abort();
    return polls;
  });
  await expect.poll(() => workerState(client, name)).toBe('upgrading');
  const workflowId = v.idOf(await v.open());
  await workflowFaults.terminated(client, workflowId);
  await v.passes(3, 60_000);
  expect((await runOf(workflowId)).status).toBe('terminated');
  expect(await store.watchdog.reported(v.tenant)).toMatchObject([{ id: workflowId, obstacle: 'upgrading' }]);
});

test('without Temporal, an overdue P1 and the outage reach a person, once each', async () => {
  const cutOff = await connectTemporal({ ...temporalAddress(), namespace: freshName('none'), lazy: true });
  onTestFinished(() => cutOff.connection.close());
  const v = await aDesk({ client: cutOff.client });
  const { record } = await v.stored({ openedAt: Date.now() - 2 * hour });
  await v.stored({ number: 1_002 });
  await v.passes(4, 60_000);
  expect(await v.mails()).toEqual([
    'lei: Action required: Temporal is stalled',
    `lei: P1 T-1001 needs you now: ${record.title}`,
  ]);
  expect(await v.inbox()).toEqual(['/admin?tab=system']);
  await expect(inspectWorkflow(cutOff.client, v.idOf(record))).rejects.toThrow(/namespace/i);
});

test('the priority of a workflow follows its ticket’s level', async () => {
  const v = await aDesk();
  const [urgent, usual] = [await v.open(), await v.open({ level: 'P3', number: 1_002 })];
  const priorities = () =>
    Promise.all([urgent, usual].map(async (one) => (await runOf(v.idOf(one))).priorityKey));
  expect(await priorities()).toEqual([1, 3]);
  await v.say(usual, 'priority', { level: 'P1', reason: 'the line has stopped' });
  await v.passes(1);
  expect(await priorities()).toEqual([1, 1]);
  await v.say(usual, 'acknowledge', {});
});

test('lower levels that share a deadline wake in turn, and P1s do not wait', async () => {
  const v = await aDesk();
  const openedAt = Math.floor(Date.now() / 60_000) * 60_000;
  const delays = [];
  for (const [i, level] of ['P3', 'P3', 'P3', 'P2', 'P2'].entries()) {
    const input = await v.stored({ level, openedAt, number: 1_001 + i });
    delays.push(await wakeUpDelay(store)({ ...input.record, at: input.record.nextDeadline }));
  }
  expect(delays).toEqual([0, 250, 500, 0, 250]);
  const markersOf = async (of) => {
    const handle = client.workflow.getHandle(v.idOf(await v.open(of)));
    const events = async () => (await handle.fetchHistory()).events;
    await expect.poll(async () => (await events()).some((e) => e.timerStartedEventAttributes)).toBe(true);
    return (await events()).flatMap((e) => e.markerRecordedEventAttributes?.markerName ?? []);
  };
  expect(await markersOf({ level: 'P3', openedAt, number: 1_006 })).toContain('core_local_activity');
  expect(await markersOf({ level: 'P3', openedAt: openedAt + 1, number: 1_007 })).toEqual([]);
  expect(await markersOf({ level: 'P1', openedAt, number: 1_008 })).toEqual([]);
});

test('one intake at a time runs the watchdog', async () => {
  expect([await store.watchdog.lease('test', hour), await store.watchdog.lease('other', hour)]).toEqual([
    true,
    false,
  ]);
});
