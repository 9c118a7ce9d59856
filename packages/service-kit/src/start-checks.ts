/** A misconfigured process must stop and say why. One whose dependencies are merely down starts and waits for them. */
import { setTimeout as wait } from 'node:timers/promises';
import { DomainError, httpStatus } from '@perennial/domain/errors';
import type { Logger } from './logger.ts';

const retryMs = 500;

const isUnavailable = (e: unknown): boolean => e instanceof DomainError && httpStatus[e.code] === 503;

/** Exit code 2, as for a bad setting. Written as plain text, so that it is readable at any log level. */
export const exitWith = (e: unknown, what = 'Start-up failed'): never => {
  const remedy = e instanceof Error && 'remedy' in e ? `\nremedy: ${e.remedy}` : '';
  process.stderr.write(`${what}: ${e instanceof Error ? e.message : e}${remedy}\n`);
  process.exit(2);
};

/**
 * Runs each check once and exits if one fails. A check that throws a 503 error is inconclusive: it is repeated in the
 * background until it has a result, and ends the process then if it fails.
 */
export const checkAtStart = async (
  logger: Logger,
  checks: Record<string, () => Promise<void>>,
): Promise<void> => {
  const run = async ([name, check]: [string, () => Promise<void>]): Promise<void> => {
    const passes = (): Promise<boolean> =>
      check().then(
        () => true,
        (e: unknown) => (isUnavailable(e) ? false : exitWith(e)),
      );
    if (await passes()) return;
    logger.warn({ check: name }, `failed to reach ${name} at start-up; will check it when it is available`);
    void (async () => {
      do await wait(retryMs, undefined, { ref: false });
      while (!(await passes()));
    })();
  };
  await Promise.all(Object.entries(checks).map(run));
};

/** Repeats a cheap check for as long as the process runs, and exits when it fails with a remedy. */
const keepChecking = async (
  logger: Logger,
  check: () => Promise<void>,
  intervalMs: number,
  firstAfterMs: number = intervalMs,
): Promise<never> => {
  let logged = '';
  for (let delayMs = firstAfterMs; ; delayMs = intervalMs) {
    await wait(delayMs, undefined, { ref: false });
    await check().catch((err: unknown) => {
      if (err instanceof Error && 'remedy' in err) exitWith(err, 'Stopping');
      if (isUnavailable(err) || `${err}` === logged) return;
      logged = `${err}`;
      logger.warn({ err }, 'a periodic check failed; will retry');
    });
  }
};

type WatchedStore = {
  checkFormat(): Promise<void>;
  followMasterKey(): Promise<void>;
  abortAbandoned(): Promise<number>;
};

/**
 * What every process does for a store that it shares with others, which may be newer or may die. `unlocks`: it also aborts
 * the transactions of dead processes, which intake and the worker do for all.
 */
export const watchStore = (logger: Logger, store: WatchedStore, { unlocks = false } = {}): void => {
  const unlock = async (): Promise<void> => {
    const count = await store.abortAbandoned();
    if (count > 0) logger.warn({ count }, 'aborted the transactions of a dead or frozen process');
  };
  // Together, so that they share one read.
  const follow = async (): Promise<void> =>
    void (await Promise.all([store.checkFormat(), store.followMasterKey()]));
  void keepChecking(logger, follow, 5_000, 0);
  if (unlocks) void keepChecking(logger, unlock, 5_000);
};
