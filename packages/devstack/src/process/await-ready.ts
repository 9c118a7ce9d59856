import { setTimeout as sleep } from 'node:timers/promises';
import { logTail, type Supervised } from './supervised.ts';

/** Something could not be started; the message names the remedy. */
export class StartFailure extends Error {
  readonly remedy: string;
  readonly detail: string;
  constructor(message: string, remedy: string, detail = '') {
    super(message);
    this.remedy = remedy;
    this.detail = detail;
  }
}

/** Long, because a busy machine starts slowly. A process that exits is reported without this wait. */
export const startLimitMs = 300_000;
const tooManyDeaths = 3;
/** A service exits with this code when it is misconfigured, so starting it again would not help. */
const misconfigured = 2;

/** The cause and remedy that the service wrote, or else the end of its log. */
const refusalOf = (name: string, log: string): StartFailure => {
  const tail = logTail(log);
  const [, cause, remedy] = /Start-up failed: (.*)\nremedy: (.*)(\n\[devstack\].*)?$/.exec(tail) ?? [];
  return cause && remedy
    ? new StartFailure(`${name} failed to start: ${cause}`, remedy)
    : new StartFailure(`${name} failed to start`, `fix the error shown above; the full log is ${log}`, tail);
};

/** Waits until the child serves; fails when it keeps dying or takes longer than its spec allows. */
export const awaitReady = async (child: Supervised, signal: AbortSignal): Promise<void> => {
  const { name, log, readyWithinMs = startLimitMs, ready } = child.spec;
  const until = Date.now() + readyWithinMs;
  for (;;) {
    signal.throwIfAborted();
    if (await ready().catch(() => false)) return;
    if (child.lastExitCode() === misconfigured) throw refusalOf(name, log);
    const dying = child.deaths() >= tooManyDeaths;
    if (dying || Date.now() > until) {
      const what = dying
        ? 'keeps exiting right after it starts'
        : `is not ready after ${readyWithinMs / 1000} s`;
      throw new StartFailure(
        `${name} ${what}`,
        `read ${log}; if the local data is damaged and no longer needed, --fresh starts without it`,
        logTail(log),
      );
    }
    await sleep(75);
  }
};
