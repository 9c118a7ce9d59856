/** The faults that the cluster is put through. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { commandTimeoutMs } from '@perennial/temporal/command-ticket';
import { orderOf } from '../victims.ts';
import type { Order, Step } from './dying-caller.ts';
import type { Load } from './load.ts';
import { memberNames } from './replica-set.ts';
import { type Cluster, portOf } from './start.ts';
import { until } from './until.ts';

export type Scene = { cluster: Cluster; load: Load; webhookIds: ReadonlySet<string> };

/** Resolves when the fault is over. If it caused an election, returns its instant. */
type Fault = (scene: Scene) => Promise<number> | Promise<void>;

/** Longer than MongoDB's election timeout and Temporal's workflow task timeout, which are both 10 s. */
const pauseMs = 15_000;

/** Resolves when the processes whose names start with `prefix` are ready. */
export const untilReady = async ({ processes }: Cluster, prefix = ''): Promise<void> => {
  for (const [name, { spec }] of processes)
    if (name.startsWith(prefix)) await until(name, () => spec.ready().catch(() => false), 400);
};

/** Resolves with the time of the first command that is acknowledged after `instant`. A command needs every part. */
export const firstCommandAfter = async ({ acks }: Load, instant: number): Promise<number> =>
  (
    await until('a command to succeed', () =>
      acks.find(({ kind, ackedAt }) => kind !== 'opened' && ackedAt > instant),
    )
  ).ackedAt;

export const signal = ({ processes }: Cluster, name: string, which: NodeJS.Signals): void => {
  const pid = processes.get(name)?.identity()?.pid;
  if (pid === undefined) throw new Error(`${name} has no process id`);
  process.kill(pid, which);
};

const primaryOf = async ({ mongodb }: Cluster, except?: string) =>
  until('a primary', () => mongodb.primary(except), 500);

const kill =
  (name: string): Fault =>
  async ({ cluster }) => {
    const child = cluster.processes.get(name);
    const deaths = child?.deaths();
    signal(cluster, name, 'SIGKILL');
    await until(`${name} to exit`, () => child?.deaths() !== deaths, 20);
  };

const pause =
  (name: string): Fault =>
  async ({ cluster }) => {
    signal(cluster, name, 'SIGSTOP');
    await wait(pauseMs);
    signal(cluster, name, 'SIGCONT');
  };

export const restartWorkers = async (scene: Scene): Promise<void> => {
  for (const name of ['worker-1', 'worker-2']) await kill(name)(scene);
  await untilReady(scene.cluster, 'worker');
};

const killPrimary: Fault = async (scene) => {
  await kill((await primaryOf(scene.cluster)).name)(scene);
  return (await primaryOf(scene.cluster)).electedAt;
};

/** Far less than the 20 s after which a queue that is not woken looks by itself. */
const maxWebhookMs = 3_000;

/** No request follows the election until the change streams have had time to resume. */
const electWhileIdle: Fault = async (scene) => {
  const { cluster, load, webhookIds } = scene;
  load.factor = 0;
  await load.caughtUp();
  await wait(5_000);
  await killPrimary(scene);
  await untilReady(cluster);
  await wait(5_000);
  for (let i = 0; i < 3; i += 1) {
    const no = await load.openIdle();
    const sentAt = Date.now();
    await until(
      'both webhooks',
      () => [...webhookIds].filter((id) => id.includes(`/${no}/`)).length >= 2,
      20,
    );
    const tookMs = Date.now() - sentAt;
    if (tookMs > maxWebhookMs) throw new Error(`After an election, the webhooks of ${no} took ${tookMs} ms`);
  }
  load.factor = 1;
};

/** The old primary stays frozen until service has resumed without it. */
const pausePrimary: Fault = async ({ cluster, load }) => {
  const { name } = await primaryOf(cluster);
  signal(cluster, name, 'SIGSTOP');
  const { electedAt } = await primaryOf(cluster, name);
  await firstCommandAfter(load, electedAt);
  signal(cluster, name, 'SIGCONT');
  return electedAt;
};

const fillDisk: Fault = async ({ cluster, load }) => {
  const { mongodb, disk } = cluster;
  const [name] = memberNames;
  if (!disk) throw new Error('The cluster was started without a small disk');
  // A member that lags behind refuses to step up, and a full one fails at its next checkpoint. Both are retried.
  const attempt = (command: object) => mongodb.command(name, command).catch(() => undefined);
  await until(`${name} to be primary`, async () => {
    await attempt({ replSetStepUp: 1 });
    return (await mongodb.primary())?.name === name;
  });
  await firstCommandAfter(load, Date.now());
  await disk.fill();
  const { electedAt } = await until(
    `${name} to fail`,
    () => attempt({ fsync: 1 }).then(() => mongodb.primary(name)),
    1_000,
  );
  await firstCommandAfter(load, electedAt);
  await disk.free();
  return electedAt;
};

/** Nobody retries the command or sends another, so only the recovery row can complete it. */
const killCaller =
  (after: Step): Fault =>
  async ({ cluster, load }) => {
    const no = await load.openIdle();
    const masterKey = Buffer.from(cluster.masterKey).toString('base64');
    const order: Order = { uri: cluster.mongodb.uri, address: cluster.temporal, masterKey, no, after };
    const caller = spawn(process.execPath, [join(import.meta.dirname, 'dying-caller.ts')], {
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    caller.stdin.end(JSON.stringify(order));
    const [, how] = await once(caller, 'exit');
    if (how !== 'SIGKILL') throw new Error(`The caller was not killed after its ${after}`);
    // The workflow has applied it, so the checker must find it once, like an acknowledged write.
    if (after !== 'recovery row')
      load.acks.push({ no, kind: 'acknowledged', sentAt: Date.now(), ackedAt: Date.now() });
    await wait(commandTimeoutMs);
  };

const burst: Fault = async ({ load }) => {
  load.factor = 10;
  await wait(pauseMs);
  load.factor = 1;
};

/** Longer than the watchdog waits before any restart. */
const cutMs = 45_000;

/** The server stays healthy, so nothing fails over. */
const cutOff = async ({ cluster, load }: Scene, port: number | undefined): Promise<void> => {
  if (!cluster.network || !port) throw new Error('The cluster was started without proxies');
  const reconnect = cluster.network.cut(port);
  const since = Date.now();
  await wait(cutMs);
  const passed = load.acks.filter(({ kind, sentAt }) => kind !== 'opened' && sentAt > since);
  reconnect();
  if (passed.length > 0)
    throw new Error(`${passed.length} commands were acknowledged while port ${port} was cut off`);
};

const crashPostgres: Fault = ({ cluster }) => cluster.postgres.crash();

/** Run one at a time, so that each one's recovery can be measured. */
export const scenarios: Record<string, Fault> = {
  'kill the primary': killPrimary,
  'kill the primary of idle queues': electWhileIdle,
  'pause the primary': pausePrimary,
  'fill the primary’s disk': fillDisk,
  'kill the history service': kill('temporal-history'),
  'pause the history service': pause('temporal-history'),
  'cut off Temporal': (scene) => cutOff(scene, portOf(scene.cluster.temporal)),
  'cut off the primary': async (scene) =>
    cutOff(scene, scene.cluster.mongodb.ports.get((await primaryOf(scene.cluster)).name)),
  'kill a worker': kill('worker-1'),
  'pause a worker': pause('worker-2'),
  'kill an intake': kill('intake-1'),
  'pause an intake': pause('intake-2'),
  'kill a caller before its update': killCaller('recovery row'),
  'kill a caller before its write': killCaller('update'),
  'kill a caller after its write': killCaller('write'),
  'kill a notification service': kill('notification-1'),
  'pause a notification service': pause('notification-2'),
  'send a tenfold burst': burst,
};

/**
 * Kills every kind of process in a seeded order. The next kill comes as soon as a command has succeeded, so a victim
 * may still be starting. Only its own replicas are waited for, because the cluster is sized to lose one of each.
 */
export const killAtRandom = async (
  scene: Scene,
  kills: number,
  random: () => number,
  onKill: (victim: string) => void,
): Promise<void> => {
  const { cluster, load } = scene;
  const victims = [...cluster.processes.keys(), 'postgres'].filter((name) => name !== 'mail');
  for (const victim of orderOf(victims, random, kills)) {
    await untilReady(cluster, victim.replace(/-\d$/, ''));
    await wait(random() * 1_000);
    await (victim === 'postgres' ? crashPostgres : kill(victim))(scene);
    onKill(victim);
    await firstCommandAfter(load, Date.now() + 500);
  }
};
