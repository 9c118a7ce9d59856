/** `perennial up`: runs a local stack until a signal stops it. */

import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stopDemoErp } from './demo/erp.ts';
import { startTour } from './demo/tour.ts';
import { type Environment, inherited, remoteTemporal } from './env.ts';
import { givenIn } from './given.ts';
import { entryPoint, toolsRoot } from './here.ts';
import { changedSettings, keptSettings } from './kept-settings.ts';
import { localServices } from './local-services.ts';
import type { StartOptions } from './options.ts';
import { StartFailure } from './process/await-ready.ts';
import { holder } from './process/claim.ts';
import { compactEnv } from './process/shared.ts';
import { logTail } from './process/supervised.ts';
import { readReady } from './ready.ts';
import { nodeEnv } from './services.ts';
import { openSetUp } from './set-up-hooks.ts';
import { AlreadyRunning, runStack } from './stack.ts';
import { failWith, say, summary } from './talk.ts';

/** `dir` is absolute. */
export type UpOptions = StartOptions & { dir: string };

class Interrupted extends Error {}

/** Another supervisor has the folder: waits until it is up, then prints its addresses. */
const showRunning = async (
  { dir }: UpOptions,
  env: Environment,
  pid: number,
  signal: AbortSignal,
): Promise<void> => {
  while (!readReady(dir) && holder(dir)) await sleep(200, undefined, { signal });
  const ready = readReady(dir);
  if (!ready)
    throw new StartFailure(`process ${pid} failed to start here`, 'read its output, then start again');
  const changed = changedSettings(dir, env);
  if (changed.length > 0)
    throw new StartFailure(
      `Perennial is already running (process ${pid}), without this shell's ${changed.join(', ')}`,
      'stop it with `perennial down` or `npm stop`, then start it again from this shell',
    );
  say(`Perennial is already running (process ${pid}):\n\n${summary(ready, dir)}`);
};

const runInForeground = async (options: UpOptions, env: Environment, signal: AbortSignal): Promise<void> => {
  const { dir } = options;
  const { hooks, close } = openSetUp(options, env);
  const stack = await runStack({
    place: { root: toolsRoot(env), dir, env: inherited(env, remoteTemporal(env) === undefined) },
    env,
    given: givenIn(env),
    ...(options.portBase === undefined ? {} : { portBase: options.portBase }),
    fresh: options.fresh,
    mail: true,
    ...localServices(options, env),
    compact: true,
    detached: true,
    log: say,
    signal,
    hooks,
  }).finally(close);
  const stopTour = stack.ready.people && startTour(options, stack.ready, say);
  say(`\n${summary(stack.ready, dir)}\nPerennial is up`);
  // The timer keeps the process alive even while no child happens to run.
  while (!signal.aborted) await sleep(1 << 30, undefined, { signal }).catch(() => undefined);
  say('stopping');
  await stopDemoErp();
  await stack.stop();
  await stopTour?.();
  say('stopped');
};

const runInBackground = async (options: UpOptions, env: Environment, signal: AbortSignal): Promise<void> => {
  const { dir } = options;
  const other = holder(dir);
  if (other) throw new AlreadyRunning(other);
  mkdirSync(dir, { recursive: true });
  // Not in log/, which --fresh moves.
  const file = join(dir, 'supervisor.log');
  const log = openSync(file, 'w', 0o600);
  const main = entryPoint('packages/devstack/src/background-main.ts');
  const args = ['--optimize-for-size', main, JSON.stringify({ ...options, detach: false })];
  const child = spawn(process.execPath, args, {
    env: { ...nodeEnv(toolsRoot(env)), ...compactEnv, ...env },
    detached: true,
    stdio: ['ignore', log, log],
  });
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
const reportFailure = (error: unknown): void => {
  if (error instanceof StartFailure) failWith(error.message, error.remedy, error.detail);
  else
    failWith(
      'failed to start',
      'read the files in log/ of the data folder, or report this',
      error instanceof Error ? error.stack : `${error}`,
    );
};

/** Resolves when the stack has stopped, or with `detach` when it is up. A failure is printed and sets the exit code. */
export const up = async (options: UpOptions, shell: Environment): Promise<void> => {
  const kept = keptSettings(options.dir, shell);
  const env = { ...shell, ...kept };
  const keptNames = Object.keys(kept).sort().join(', ');
  if (keptNames) say(`using the settings that the data folder keeps: ${keptNames}`);
  const abort = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(name, () => abort.abort(new Interrupted(name)));
  // The terminal or pipe may close first; the stack must still stop in order.
  for (const stream of [process.stdout, process.stderr])
    stream.removeAllListeners('error').on('error', () => {});
  await (options.detach ? runInBackground : runInForeground)(options, env, abort.signal)
    .catch((error: unknown) => {
      if (error instanceof AlreadyRunning) return showRunning(options, shell, error.by.pid, abort.signal);
      throw error;
    })
    .catch((error: unknown) => (abort.signal.aborted ? say('stopped') : reportFailure(error)))
    .finally(stopDemoErp);
};
