/** Commands whose caller stores the result, with a failure after each step. */
import { randomUUID } from 'node:crypto';
import { systemActor } from '@perennial/domain/scope/rules';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { commandTicket } from '@perennial/temporal/command-ticket';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { startTicket } from '@perennial/temporal/start-ticket';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { aCommand, aPlan } from '@perennial/testkit/flow/command';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';

let world: FlowWorld;
beforeAll(async () => {
  world = await startFlowWorld('handover');
});
afterAll(() => world.stop());

const timeout = 30_000;
const note = () => aCommand('updates', { text: '已联系仓库', visibility: 'public' }, { id: randomUUID() });

const open = async () => {
  const {
    store,
    queues,
    temporal: { client },
  } = world;
  const { record, terms, event } = aTicket({ level: 'P3' });
  const { tenant, no } = record;
  const scope = { tenant, actor: systemActor, requestId: 'test' };
  const workflowId = ticketWorkflowId(tenant, no);
  const handle = client.workflow.getHandle(workflowId);
  await store.tickets.open(scope, { record, event, start: { workflowId, input: {} } });
  await startTicket(client, { workflowId, input: { record, terms }, taskQueue: queues.flow, ...record });
  await store.starts.done(workflowId);
  const read = async () => (await store.tickets.get(scope, no)).record;
  const send = async (command, changed = {}) =>
    ticketCommander(client, { ...store, ...changed }, timeout)(workflowId, command, await read());
  return {
    handle,
    read,
    send,
    sendPlain: (command) => commandTicket(client, workflowId, command, timeout),
    dieBeforeWriting: (command, changed = {}) =>
      send(command, { ...changed, tickets: { flush: () => Promise.reject(new Error('killed')) } }),
    /** Does what the relay does once the rows are due. */
    recover: async () => {
      for (const { id, input } of await store.starts.lease(Date.now() + timeout, 0, 100)) {
        await client.workflow.getHandle(input.workflowId).signal(input.signal, ...input.args);
        await store.starts.done(id);
      }
    },
    hasRow: () => store.starts.hasDelayedSignal(workflowId),
    kinds: async () =>
      (await store.tickets.timeline(scope, no, { limit: 500 })).items.map(({ kind }) => kind),
    audit: () => store.audit.verify(tenant, `ticket/${no}`),
    notices: async () =>
      (await store.notices.lease(Date.now(), 0, 5_000)).filter((one) => one.workflowId === workflowId),
    activities: async () =>
      (await handle.fetchHistory()).events.filter((e) => e.activityTaskScheduledEventAttributes).length,
  };
};

test('a command needs no activity, and its caller reads what the workflow holds', async () => {
  const t = await open();
  for (const command of [aCommand('acknowledge', {}), aCommand('respond', aPlan), note()]) {
    await t.send(command);
    expect(await t.read()).toEqual(await t.handle.query('record'));
  }
  expect(await t.activities()).toBe(0);
  expect(await t.hasRow()).toBe(false);
  expect(await t.audit()).toEqual({ events: 4 });
});

test('a refused command leaves no recovery row', async () => {
  const t = await open();
  await expect(t.send(aCommand('accept', {}))).rejects.toMatchObject({ name: 'DomainError' });
  expect(await t.hasRow()).toBe(false);
});

test.for([
  ['the relay', (t) => t.recover(), []],
  ['a retry', (t, command) => t.send(command), []],
  ['the next caller', (t) => t.send(note()), ['update-posted']],
  ['a command without a handover', (t) => t.sendPlain(note()), ['update-posted']],
])('the result of a caller that died is stored and notified once, through %s', async ([, rescue, more]) => {
  const t = await open();
  const command = aCommand('acknowledge', {});
  await expect(t.dieBeforeWriting(command)).rejects.toThrow('killed');
  expect(await t.kinds()).toEqual(['opened']);
  await rescue(t, command);
  const kinds = ['opened', 'acknowledged', ...more];
  await expect.poll(t.kinds, { timeout }).toEqual(kinds);
  await t.recover();
  await t.handle.executeUpdate('flush');
  expect(await t.audit()).toEqual({ events: kinds.length });
  expect(await t.notices()).toHaveLength(kinds.length);
});

test('an update that arrives after its recovery is stored by the workflow', async () => {
  const t = await open();
  const { starts } = world.store;
  const signalLater = async (signal) => {
    const id = await starts.signalLater(signal);
    await t.recover();
    return id;
  };
  await t.dieBeforeWriting(aCommand('acknowledge', {}), { starts: { ...starts, signalLater } });
  expect(await t.kinds()).toEqual(['opened', 'acknowledged']);
  expect(await t.activities()).toBe(1);
});

test('attempts with different arguments are different updates, and apply the command once', async () => {
  const t = await open();
  const command = note();
  const offer = (until) => ({ ...command, handover: { until, storedSeq: 1 } });
  const attempts = [
    offer(1),
    offer(Date.now() + timeout),
    { ...command, receivedAt: command.receivedAt + 1 },
  ];
  for (const attempt of [...attempts, ...attempts])
    expect(await t.sendPlain(attempt)).toMatchObject({ seq: 2 });
  const { events } = await t.handle.fetchHistory();
  expect(events.filter((e) => e.workflowExecutionUpdateAcceptedEventAttributes)).toHaveLength(
    attempts.length,
  );
  expect(await t.kinds()).toEqual(['opened', 'update-posted']);
});

test('an expired offer is declined', async () => {
  const t = await open();
  expect(await t.sendPlain({ ...note(), handover: { until: 1, storedSeq: 1 } })).not.toHaveProperty(
    'projection',
  );
  expect(await t.kinds()).toEqual(['opened', 'update-posted']);
});

test('concurrent callers of every kind leave one gapless timeline', async () => {
  const t = await open();
  const callers = [t.send, t.send, t.dieBeforeWriting, t.send, t.sendPlain, t.dieBeforeWriting];
  await Promise.all(
    callers.map(async (call) => {
      for (let round = 0; round < 4; round += 1) {
        const result = await call(note()).catch((e) => void expect(e.message).toBe('killed'));
        if (result) expect((await t.read()).seq).toBeGreaterThanOrEqual(result.seq);
      }
    }),
  );
  await t.recover();
  await expect.poll(t.audit, { timeout }).toEqual({ events: 25 });
  expect(await t.read()).toEqual(await t.handle.query('record'));
});
