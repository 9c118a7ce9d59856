/** Periodic tasks and their Schedules. They share a file because a Schedule's id is unique in the namespace. */
import { randomBytes } from 'node:crypto';
import { withHeartbeat } from '@perennial/activities/delivery/migration/heartbeat';
import { type PeriodicHandlers, periodicActivities } from '@perennial/activities/platform/periodic/create';
import { personRow } from '@perennial/domain/customers/register/schema';
import { periodicTasks, periodicWorkflow } from '@perennial/domain/platform/periodic/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { createLogger } from '@perennial/service-kit/logger';
import { leaseMs } from '@perennial/store/platform/periodic/repository';
import { describeSchedule, ensureSchedules, schedules } from '@perennial/temporal/schedules';
import { freshDatabase, freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import type { Client, IntervalSpec } from '@temporalio/client';
import { expect, onTestFinished, test } from 'vitest';
import { startFlowWorld } from './testing/flow-world.ts';
import { scriptedWorkers } from './testing/scripted-workers.ts';

const names = periodicTasks.map(({ name }) => name);

/** As commit a8d01b63 creates them. */
const released: Record<string, IntervalSpec> = {
  'drift-check': { every: '1m' },
  'protection': { every: '1m', offset: '30s' },
  'contract-years': { every: '1m', offset: '15s' },
  'problems': { every: '1m', offset: '45s' },
  'digests': { every: '1m' },
  'reminders': { every: '5m' },
  'shipped-holidays': { every: '15m' },
  'health-check-plans': { every: '1m' },
  'capacity': { every: '1h', offset: '20m' },
};

const existingSchedules = async (client: Client) => {
  const ids = Object.keys({ ...released, ...schedules });
  return (await Promise.all(ids.map((id) => describeSchedule(client, id)))).filter(
    (one) => one !== undefined,
  );
};

/** Creates the released Schedules on a queue that nobody serves. Returns a function that starts this release. */
const installReleased = async (client: Client) => {
  const taskQueue = freshName('unserved');
  onTestFinished(async () => {
    for (const { scheduleId } of await existingSchedules(client))
      await client.schedule.getHandle(scheduleId).delete();
  });
  for (const [id, interval] of Object.entries(released))
    await client.schedule.create({
      scheduleId: id,
      spec: { intervals: [interval] },
      policies: { overlap: 'SKIP', catchupWindow: interval.every },
      action: {
        type: 'startWorkflow',
        workflowType: id,
        workflowId: id,
        taskQueue,
        workflowExecutionTimeout: '2h',
      },
    });
  return () =>
    ensureSchedules({ connection: client.connection, namespace: client.options.namespace }, taskQueue);
};

const emptyStore = (now: () => number = Date.now) => {
  const store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32), now });
  onTestFinished(() => store.close());
  return store;
};

/** The real workflow, activities and store, with scripted tasks. At first, every task is due. */
const scripted = async (script: Partial<PeriodicHandlers> = {}) => {
  const store = emptyStore();
  const calls: string[] = [];
  const handlers = Object.fromEntries(
    names.map((name) => [
      name,
      async () => {
        calls.push(name);
        await script[name]?.();
      },
    ]),
  ) as PeriodicHandlers;
  const io = periodicActivities({ store, now: Date.now, logger: createLogger('test', 'silent') }, handlers);
  const { client, skipping, taskQueue, stop } = await scriptedWorkers(temporalAddress(), 'periodic', {
    flow: {},
    io,
  });
  onTestFinished(stop);
  const options = () => ({ workflowId: freshName('periodic'), taskQueue });
  return {
    store,
    client,
    start: () => client.workflow.start(periodicWorkflow, options()),
    run: () => skipping.workflow.execute(periodicWorkflow, options()),
    count: (name: string) => calls.filter((one) => one === name).length,
    notRun: () => names.filter((name) => !calls.includes(name)),
  };
};

test('every task runs on the real worker, and so does the workflow of each group', async () => {
  const { store, skipping, queues, stop } = await startFlowWorld('periodic');
  onTestFinished(stop);
  const scope: Scope = {
    tenant: freshName('tenant'),
    actor: { id: 'ann', kind: 'person', role: 'administrator', roles: ['administrator'] },
    requestId: 'test',
  };
  // A zone in which it is between 10:00 and 11:00 now, so that the digest is due.
  const offset = ((new Date().getUTCHours() - 10 + 36) % 24) - 12;
  const timeZone = `Etc/GMT${offset < 0 ? '' : '+'}${offset}`;
  const lead = { id: 'lei', name: 'Lei', roles: ['lead'], timeZone, contacts: { email: 'lei@example.com' } };
  await store.registers.put(scope, 'people', [personRow.parse(lead)], undefined);
  const run = (type: string) =>
    skipping.workflow.execute(type, { workflowId: freshName(type), taskQueue: queues.flow });

  await Promise.all(Object.values(schedules).map(({ workflowType }) => run(workflowType)));
  expect(new Set((await store.periodic.dueTimes()).keys())).toEqual(new Set(names));
  const { items } = await store.deliveries.list(scope, { limit: 100 });
  expect(items.filter(({ event }) => event === 'digest')).toMatchObject([{ recipient: 'lei' }]);
  await Promise.all(Object.keys(released).map(run));
}, 120_000);

test('a failing task stops no other, and the run fails with its name', async () => {
  const script: Partial<PeriodicHandlers> = { remindOfTriage: () => Promise.reject(new Error('broken')) };
  const { store, run, notRun } = await scripted(script);
  await expect(run()).rejects.toMatchObject({ cause: { message: 'Periodic tasks failed: remindOfTriage' } });
  expect(notRun()).toEqual([]);
  expect(await store.health.failingTasks()).toBe(1);

  script.remindOfTriage = async () => {};
  await store.periodic.setDue('remindOfTriage', 0);
  await run();
  expect(await store.health.failingTasks()).toBe(0);
});

test('a hanging task stops no other, is not started twice, and is released when its run is terminated', async () => {
  const hang = Promise.withResolvers<void>();
  const { store, start, run, count } = await scripted({
    remindOfTriage: () => withHeartbeat(() => hang.promise),
  });
  onTestFinished(() => hang.resolve());
  const first = await start();
  await expect.poll(() => count('remindOfTriage')).toBe(1);
  await expect.poll(async () => (await store.periodic.dueTimes()).size).toBe(names.length - 1);

  await store.periodic.initialize();
  await run();
  await expect.poll(() => count('remindOfArticles')).toBeGreaterThan(1);
  expect(count('remindOfTriage')).toBe(1);

  await first.terminate();
  await expect.poll(() => store.periodic.acquire('remindOfTriage')).toBe(true);
});

test('one worker gets a lease, which expires unless it is renewed', async () => {
  let now = 0;
  const { periodic } = emptyStore(() => now);
  const acquire = () => periodic.acquire('checkDrift');
  expect((await Promise.all([acquire(), acquire(), acquire()])).filter(Boolean)).toHaveLength(1);
  now = 1;
  await periodic.renew('checkDrift');
  now = leaseMs;
  expect(await acquire()).toBe(false);
  now += 1;
  expect(await acquire()).toBe(true);
});

test('after an upgrade, the Schedules start 1,464 workflows a day', async () => {
  const { client } = await scripted();
  const startWorker = await installReleased(client);
  await client.schedule.getHandle('reminders').trigger('SKIP');
  expect(await startWorker()).toEqual([]);
  const intervals = (await existingSchedules(client)).flatMap(({ spec }) => spec.intervals ?? []);
  expect(intervals.reduce((sum, { every }) => sum + 86_400_000 / every, 0)).toBe(1_464);

  const handle = client.schedule.getHandle(periodicWorkflow);
  await expect.poll(async () => (await handle.describe()).info.numActionsTaken).toBeGreaterThan(0);
  await handle.pause();
  await startWorker();
  expect(await handle.describe()).toMatchObject({
    state: { paused: true },
    policies: { overlap: 'ALLOW_ALL' },
  });
});

test('a paused or edited Schedule is kept, and its tasks are left to it until it is deleted', async () => {
  const { store, client, run, notRun } = await scripted();
  const startWorker = await installReleased(client);
  await client.schedule.getHandle('digests').pause();
  await client.schedule
    .getHandle('problems')
    .update((old) => ({ ...old, spec: { intervals: [{ every: '1d' }] } }));
  expect(await startWorker()).toEqual(['digests', 'problems']);
  await run();
  expect(notRun()).toEqual(['queueDigests', 'sweepProblems']);

  await client.schedule.getHandle('digests').delete();
  await store.periodic.setDue('queueDigests', 0);
  await run();
  expect(notRun()).toEqual(['sweepProblems']);
});
