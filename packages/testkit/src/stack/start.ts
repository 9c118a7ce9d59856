/** A private stack for tests: own data folder, own free ports, gone when stopped. */
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, statfsSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { environment, inherited, remoteTemporal } from '@perennial/devstack/env';
import { dirOf, rootOf } from '@perennial/devstack/here';
import { masterKeyOf } from '@perennial/devstack/master-key';
import { randomBase } from '@perennial/devstack/ports';
import { holder } from '@perennial/devstack/process/claim';
import { identify } from '@perennial/devstack/process/identity';
import { endOrphans } from '@perennial/devstack/process/registry';
import type { Demo, Ready } from '@perennial/devstack/ready';
import { services as all, type NodeProcess } from '@perennial/devstack/services';
import { pingStore, setUpStore, setUpTemporal } from '@perennial/devstack/setup-remote';
import { runStack } from '@perennial/devstack/stack';
import { delaySeed, sized, underVitest } from '../env.ts';
import { keepOnFailure, saveEvidence } from '../failure/evidence.ts';
import { saveHistories } from '../failure/histories.ts';
import { programPath } from '../programs.ts';
import { delayingSettings } from './delays.ts';

export type TestStackOptions = {
  /** `true` for all of ours, or the ones named. Default none: Temporal and the store only. */
  services?: boolean | NodeProcess['name'][];
  /** The local SMTP sink. Default: on when there are services. */
  mail?: boolean;
  /** Server parameters of MongoDB, as `name=value`. */
  storeParameters?: readonly string[];
  /** Saves CPU: the data is kept in memory where possible, and services collect garbage less. Default false. */
  disposable?: boolean;
  /** Settings for the services on top of the addresses. */
  serviceEnv?: Record<string, string>;
  /** Runs after everything serves; what it answers stands in `ready`. `dir` as below. */
  seed?: (addresses: Omit<Ready, 'pids'>, dir: string) => Promise<Demo>;
};

export type TestStack = {
  ready: Ready;
  /** Process ids of now: a killed process comes back under another. */
  pids: () => Record<string, number>;
  /** Absolute; holds `log/` and `mail/`. */
  dir: string;
  /** What the stack's services wrap keys and secrets with. */
  masterKey: Uint8Array;
  stop: () => Promise<void>;
};

/** Runs that were killed leave a folder and maybe daemons; the next run ends and removes them. */
const sweep = async (folder: string): Promise<void> => {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(folder)) {
    const dir = join(folder, name);
    // The name begins with the id of the process that may be about to claim it.
    if (identify(Number.parseInt(name, 10)) || holder(dir)) continue;
    await endOrphans(dir, 3_000);
    rmSync(dir, { recursive: true, force: true });
  }
};

/** Creating a database syncs some 160 files, which costs nothing in memory. Undefined where there is no room. */
const memoryFolder = (): string | undefined => {
  if (!existsSync('/dev/shm')) return undefined;
  const { bavail, bsize } = statfsSync('/dev/shm');
  return bavail * bsize > 4 * 2 ** 30 ? `/dev/shm/perennial-test-${process.getuid?.()}` : undefined;
};

/** The services' own flags collect garbage often, to save memory. */
const largerHeaps = ['--max-semi-space-size=32', '--heap-growing-percent=200', '--no-parallel-scavenge'];

const chosen = (wanted: TestStackOptions['services'] = []): NodeProcess[] =>
  Array.isArray(wanted) ? all.filter((s) => wanted.includes(s.name)) : wanted ? all : [];

/** Copies a stack's logs and mail, and returns the folder that they are in now. */
export const saveLogs = (dir: string, evidence: string): string => {
  const folder = join(evidence, `stack-${basename(dir)}`);
  for (const name of ['log', 'mail'])
    if (existsSync(join(dir, name))) cpSync(join(dir, name), join(folder, name), { recursive: true });
  return folder;
};

export const startStack = async (options: TestStackOptions = {}): Promise<TestStack> => {
  const root = rootOf();
  const folder = (options.disposable && memoryFolder()) || join(dirOf(root), 'test');
  await sweep(folder);
  const portBase = await randomBase();
  const dir = join(folder, `${process.pid}-${portBase}`);
  const services = chosen(options.services).map((one) => ({
    ...one,
    main: relative(root, programPath(one.main)),
    nodeArgs: [...(one.nodeArgs ?? []), ...(options.disposable ? largerHeaps : [])],
  }));
  const serviceEnv = { ...options.serviceEnv };
  const { seed } = options;
  const stack = await runStack({
    place: { root, dir, env: inherited(environment, remoteTemporal(environment) === undefined) },
    env: environment,
    portBase,
    fresh: true,
    mail: options.mail ?? services.length > 0,
    services,
    serviceEnv,
    // Without a running service, nothing else aborts the transaction of a process that a test has killed.
    storeParameters: [`transactionLifetimeLimitSeconds=${sized(12, 60)}`, ...(options.storeParameters ?? [])],
    disposable: options.disposable ?? false,
    // As in `npm start`. MongoDB yields the CPU after each command, and Linux shares CPU by session: in the session of
    // busy tests, a command would take five times as long.
    detached: underVitest,
    log: () => {},
    signal: new AbortController().signal,
    hooks: {
      pingStore,
      prepare: async (addresses, temporal) => {
        await setUpTemporal(temporal);
        if (services.length === 0) return;
        await setUpStore(addresses.mongodb);
        if (delaySeed) Object.assign(serviceEnv, await delayingSettings(addresses, delaySeed));
      },
      ...(seed ? { seed: (addresses) => seed(addresses, dir) } : {}),
    },
  }).catch(async (error: unknown) => {
    await saveEvidence(`start of ${basename(dir)}`, error, [
      async (evidence) => void saveLogs(dir, evidence),
    ]);
    throw error;
  });
  const { temporal, namespace } = stack.ready;
  const forget = keepOnFailure((evidence) =>
    saveHistories(saveLogs(dir, evidence), {
      address: temporal.replace('localhost', '127.0.0.1'),
      namespace,
    }),
  );
  return {
    ready: stack.ready,
    pids: stack.pids,
    dir,
    masterKey: Buffer.from(
      options.serviceEnv?.PERENNIAL_MASTER_KEY || environment.PERENNIAL_MASTER_KEY || masterKeyOf(dir),
      'base64',
    ),
    stop: async () => {
      forget();
      await stack.stop();
      rmSync(dir, { recursive: true, force: true });
    },
  };
};
