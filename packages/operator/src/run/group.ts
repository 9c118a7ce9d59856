/** Node processes that run and stop together. Restarting them is left to the service manager. */
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { startLimitMs } from '@perennial/devstack/process/await-ready';

export type Member = {
  name: string;
  /** Arguments of Node. */
  args: string[];
  env: Record<string, string>;
  url: string;
  ready: () => Promise<boolean>;
};

/** `graceMs` is longer than the 11 s that a service gives its open requests. */
const defaults = { readyWithinMs: startLimitMs, graceMs: 15_000 };
const signals = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const;

/** Returns 0 after a clean stop by signal, and 1 when a member ended, never became ready or did not stop cleanly. */
export const runGroup = async (
  members: Member[],
  say: (line: string) => void,
  { readyWithinMs, graceMs }: typeof defaults = defaults,
): Promise<number> => {
  const stopping = new AbortController();
  const stop = (): void => stopping.abort();
  let failed = false;
  const fail = (line: string): void => {
    say(line);
    failed = true;
    stop();
  };
  for (const signal of signals) process.on(signal, stop);

  const run = ({ name, args, env }: Member): Promise<void> =>
    new Promise((resolve) => {
      const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'inherit', 'inherit'] });
      stopping.signal.addEventListener('abort', () => {
        child.kill('SIGTERM');
        setTimeout(() => child.kill('SIGKILL'), graceMs).unref();
      });
      child.once('error', (error) => fail(`${name} failed to start: ${error.message}`));
      child.once('close', (code, signal) => {
        const how = signal ?? `exit code ${code}`;
        if (!stopping.signal.aborted) fail(`${name} failed (${how}); stopping the other processes`);
        // A process that is still starting has no signal handler yet.
        else if (code !== 0 && !signals.some((one) => one === signal))
          fail(`${name} failed to stop cleanly (${how})`);
        resolve();
      });
    });

  const untilReady = async ({ name, url, ready }: Member): Promise<void> => {
    const until = Date.now() + readyWithinMs;
    while (!stopping.signal.aborted && !(await ready().catch(() => false))) {
      if (Date.now() > until)
        fail(`${name} failed to become ready within ${readyWithinMs / 1000} s; see ${url}/readyz`);
      await sleep(100);
    }
  };

  const ended = Promise.all(members.map(run));
  await Promise.all(members.map(untilReady));
  if (!stopping.signal.aborted)
    say(`${members.map(({ name, url }) => `  ${name.padEnd(14)}${url}`).join('\n')}\nPerennial is up`);
  await ended;
  for (const signal of signals) process.off(signal, stop);
  return failed ? 1 : 0;
};
