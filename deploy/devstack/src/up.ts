/** `perennial up` and `npm start`: run a local stack until a signal stops it. */

import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { demoErp, stopDemoErp } from './demo/erp.ts';
import { seedMailGateway } from './demo/mail.ts';
import { seedDemo } from './demo/seed.ts';
import { whyNoDemo } from './demo/wanted.ts';
import { connectDemoErp } from './demo/year/dashboards.ts';
import { type Environment, inherited, remoteStore, remoteTemporal } from './env.ts';
import { givenIn } from './given.ts';
import { entryPoint, toolsRoot } from './here.ts';
import { masterKeyOf } from './master-key.ts';
import { argumentsOf, OptionError, type StartOptions } from './options.ts';
import { StartFailure } from './process/await-ready.ts';
import { holder } from './process/claim.ts';
import { logTail } from './process/supervised.ts';
import { readReady } from './ready.ts';
import { services } from './services.ts';
import { pingStore, setUpStore, setUpTemporal } from './setup-remote.ts';
import { AlreadyRunning, runStack } from './stack.ts';
import { failWith, say, summary } from './talk.ts';

/** `dir` is absolute. */
export type UpOptions = StartOptions & { dir: string };

class Interrupted extends Error {}

/** Another supervisor has the folder: waits until it is up, then prints its addresses. */
const showRunning = async (dir: string, pid: number, signal: AbortSignal): Promise<void> => {
  while (!readReady(dir) && holder(dir)) await sleep(200, undefined, { signal });
  const ready = readReady(dir);
  if (!ready)
    throw new StartFailure(`process ${pid} failed to start here`, 'read its output, then start again');
  say(
    `Perennial is already running (process ${pid}); stop it first to change its settings:\n\n${summary(ready, dir)}`,
  );
};

/** The start does not wait for a slow download of PostgreSQL, and does not fail with it. */
const connectErp = async (mongodb: string, master: Uint8Array): Promise<void> => {
  const connected = connectDemoErp(mongodb, master).catch((error: unknown) =>
    say(
      `Acme's dashboards have no data, because the demo ERP failed to start: ${error instanceof Error ? error.message : error}`,
    ),
  );
  const isLate = await Promise.race([connected.then(() => false), sleep(5_000, true, { ref: false })]);
  if (isLate) say("The demo ERP is still starting. Acme's dashboards show data as soon as it runs.");
};

const runInForeground = async (options: UpOptions, env: Environment, signal: AbortSignal): Promise<void> => {
  const { dir, stories } = options;
  const stack = await runStack({
    place: { root: toolsRoot(env), dir, env: inherited(env, remoteTemporal(env) === undefined) },
    env,
    given: givenIn(env),
    ...(options.portBase === undefined ? {} : { portBase: options.portBase }),
    fresh: options.fresh,
    mail: true,
    services,
    detached: true,
    log: say,
    signal,
    hooks: {
      pingStore,
      prepare: async (addresses, temporal) => {
        await Promise.all([setUpTemporal(temporal), setUpStore(addresses.mongodb)]);
      },
      seed: async (addresses) => {
        if (options.demo === false) return undefined;
        const why = options.demo
          ? undefined
          : await whyNoDemo(addresses.mongodb, dir, remoteStore(env) !== undefined);
        if (why === undefined) {
          if (stories) void demoErp();
          const demo = await seedDemo({ ...addresses, dir, stories, history: stories });
          const master = Buffer.from(env.PERENNIAL_MASTER_KEY || masterKeyOf(dir), 'base64');
          await seedMailGateway(addresses.mongodb, dir, master);
          if (stories) await connectErp(addresses.mongodb, master);
          return demo;
        }
        say(`No demo data is added because ${why}. Use --demo to add it anyway.`);
        return undefined;
      },
    },
  });
  say(`\n${summary(stack.ready, dir)}\nPerennial is up`);
  // The timer keeps the process alive even while no child happens to run.
  while (!signal.aborted) await sleep(1 << 30, undefined, { signal }).catch(() => undefined);
  say('stopping');
  await stopDemoErp();
  await stack.stop();
  say('stopped');
};

const runInBackground = async (options: UpOptions, env: Environment, signal: AbortSignal): Promise<void> => {
  const { dir } = options;
  const other = holder(dir);
  if (other) throw new AlreadyRunning(other);
  mkdirSync(dir, { recursive: true });
  // Not in log/, which --fresh deletes.
  const file = join(dir, 'supervisor.log');
  const log = openSync(file, 'w', 0o600);
  const args = [entryPoint('deploy/devstack/src/start.ts'), ...argumentsOf(options)];
  const child = spawn(process.execPath, args, { env, detached: true, stdio: ['ignore', log, log] });
  closeSync(log);
  signal.addEventListener('abort', () => child.kill('SIGTERM'));
  say(`starting in the background; output goes to ${file}`);
  for (; child.exitCode === null && child.signalCode === null; await sleep(100)) {
    const ready = readReady(dir);
    if (ready && ready.pids.supervisor === child.pid) return say(`\n${summary(ready, dir)}\nPerennial is up`);
  }
  signal.throwIfAborted();
  throw new StartFailure('failed to start', `follow the remedy above, or read ${file}`, logTail(file, 20));
};

/** Prints the failure and its remedy, and sets the exit code. */
export const reportFailure = (error: unknown): void => {
  if (error instanceof OptionError) failWith(error.message, 'correct the option');
  else if (error instanceof StartFailure) failWith(error.message, error.remedy, error.detail);
  else
    failWith(
      'failed to start',
      'read the files in log/ of the data folder, or report this',
      error instanceof Error ? error.stack : `${error}`,
    );
};

/** Resolves when the stack has stopped, or with `detach` when it is up. A failure is printed and sets the exit code. */
export const up = async (options: UpOptions, env: Environment): Promise<void> => {
  const abort = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(name, () => abort.abort(new Interrupted(name)));
  // The terminal or pipe may close first; the stack must still stop in order.
  for (const stream of [process.stdout, process.stderr])
    stream.removeAllListeners('error').on('error', () => {});
  await (options.detach ? runInBackground : runInForeground)(options, env, abort.signal)
    .catch((error: unknown) => {
      if (error instanceof AlreadyRunning) return showRunning(options.dir, error.by.pid, abort.signal);
      throw error;
    })
    .catch((error: unknown) => (abort.signal.aborted ? say('stopped') : reportFailure(error)))
    .finally(stopDemoErp);
};
