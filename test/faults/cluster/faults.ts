/** The faults that the cluster is put through. */
import { setTimeout as wait } from 'node:timers/promises';
import { orderOf } from '../victims.ts';
import type { Load } from './load.ts';
import { memberNames } from './replica-set.ts';
import type { Cluster } from './start.ts';
import { until } from './until.ts';

export type Scene = { cluster: Cluster; load: Load };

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

const killPrimary: Fault = async (scene) => {
  await kill((await primaryOf(scene.cluster)).name)(scene);
  return (await primaryOf(scene.cluster)).electedAt;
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

const burst: Fault = async ({ load }) => {
  load.factor = 10;
  await wait(pauseMs);
  load.factor = 1;
};

const crashPostgres: Fault = ({ cluster }) => cluster.postgres.crash();

/** Run one at a time, so that each one's recovery can be measured. */
export const scenarios: Record<string, Fault> = {
  'kill the primary': killPrimary,
  'pause the primary': pausePrimary,
  'fill the primary’s disk': fillDisk,
  'kill the history service': kill('temporal-history'),
  'pause the history service': pause('temporal-history'),
  'kill a worker': kill('worker-1'),
  'pause a worker': pause('worker-2'),
  'kill an intake': kill('intake-1'),
  'pause an intake': pause('intake-2'),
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
