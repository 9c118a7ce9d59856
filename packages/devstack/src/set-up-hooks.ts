/** What `up` does while its stack starts: set up the store and Temporal, and add the demo. */

import { fork } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { demoErp } from './demo/erp.ts';
import { demoLinkOf } from './demo/link.ts';
import { type Environment, remoteStore, remoteTemporal } from './env.ts';
import type { StackDetails } from './given.ts';
import { entryPoint, toolsRoot } from './here.ts';
import { masterKeyOf } from './master-key.ts';
import type { StartOptions } from './options.ts';
import { exchangeCalls } from './process/calls.ts';
import { ensureBuilds } from './programs.ts';
import type { Addresses, Demo } from './ready.ts';
import { nodeEnv } from './services.ts';
import type { SetUpSteps, SupervisorCalls } from './set-up-process.ts';
import type { StackHooks } from './stack.ts';
import { say } from './talk.ts';

const erpCalls: SupervisorCalls = {
  erpUrls: async () => (await demoErp())?.urls,
  runQueries: async (batch) => (await demoErp())?.runQueries(batch) ?? [],
};

const sayErpFailed = (error: unknown): void =>
  say(
    `Acme's dashboards have no data, because the demo ERP failed to start: ${error instanceof Error ? error.message : error}`,
  );

/** Call `close` when the stack has started or failed to. */
export const openSetUp = (
  { dir, demo, stories }: StartOptions & { dir: string },
  env: Environment,
): { hooks: StackHooks; close: () => void } => {
  // Its own process group keeps Ctrl-C from looking like a crash. It ends with this process.
  const child = fork(entryPoint('packages/devstack/src/set-up-process.ts'), {
    env: { ...nodeEnv(toolsRoot(env)), ...env },
    execArgv: [],
    detached: true,
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const call = exchangeCalls<SetUpSteps>(child, erpCalls);
  let erpConnected: Promise<void> = Promise.resolve();

  const seed = async (addresses: Addresses & StackDetails): Promise<Demo | undefined> => {
    if (demo === false) return undefined;
    const { mongodb } = addresses;
    const why = demo ? undefined : await call('whyNoDemo', mongodb, dir, remoteStore(env) !== undefined);
    if (why !== undefined) {
      say(`No demo data is added because ${why}. Use --demo to add it anyway.`);
      return undefined;
    }
    if (stories) void demoErp();
    const seeded = await call('seedDemo', { ...addresses, dir, stories, history: stories });
    // During a rotation there are two. The services have both, and only the first one stays.
    const [newest = ''] = (env.PERENNIAL_MASTER_KEY || masterKeyOf(dir)).split(',');
    const master = Buffer.from(newest, 'base64');
    await call('seedMailGateway', mongodb, dir, master);
    // The start does not wait for a slow download of PostgreSQL, and does not fail with it.
    if (stories) erpConnected = call('connectDemoErp', mongodb, master).catch(sayErpFailed);
    const isLate = await Promise.race([erpConnected.then(() => false), sleep(5_000, true, { ref: false })]);
    if (isLate) say("The demo ERP is still starting. Acme's dashboards show data as soon as it runs.");
    return { ...seeded, demoLink: demoLinkOf(addresses, seeded) };
  };

  return {
    hooks: {
      build: ensureBuilds,
      becomePrimary: (...args) => call('becomePrimary', ...args),
      pingStore: (uri) => call('pingStore', uri),
      prepare: async ({ mongodb }, temporal) => {
        await Promise.all([call('setUpTemporal', temporal), call('setUpStore', mongodb)]);
        if (!remoteTemporal(env)) await call('extendRetention', temporal);
      },
      seed,
      hasVendor: async (uri) => (await call('realVendors', uri)).length > 0,
    },
    close: () => void erpConnected.then(() => child.kill('SIGKILL')),
  };
};
