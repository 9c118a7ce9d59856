/** Calls an outside monitor for as long as the whole path from a request to its notification works. */
import type { Logger } from '@perennial/service-kit/logger';
import { type Poller, poll } from '@perennial/service-kit/poll';

/** For each part of the desk, the ms since it last did its work. A read rejects while the store is unavailable. */
export type IdleTimes = Record<string, () => Promise<number>>;

export type SwitchDeps = { url: string; idleMs: IdleTimes; logger: Pick<Logger, 'warn'> };

export const maxIdleMs = 60_000;

/** Returns whether the monitor was called. The URL is a secret, so it is never logged. */
export const pingIfHealthy = async ({ url, idleMs, logger }: SwitchDeps): Promise<boolean> => {
  const found = await Promise.all(
    Object.entries(idleMs).map(([name, read]) =>
      read().then(
        (ms) => (ms > maxIdleMs ? [name] : []),
        () => ['store'],
      ),
    ),
  );
  const down = [...new Set(found.flat())];
  if (down.length > 0) {
    logger.warn({ down }, "the health check failed; the dead-man's switch is not called");
    return false;
  }
  const response = await fetch(url, { signal: AbortSignal.timeout(10_000) });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`the monitor responded with status ${response.status}`);
  return true;
};

/** Calls every 30 s. After a failure it checks every 5 s, so that a recovery is reported soon. */
export const runDeadMansSwitch = (deps: SwitchDeps): Poller => {
  let calledAt = Number.NEGATIVE_INFINITY;
  return poll({
    work: async () => {
      if (performance.now() - calledAt >= 29_000 && (await pingIfHealthy(deps))) calledAt = performance.now();
      return false;
    },
    intervalMs: 5_000,
    onError: (err) => deps.logger.warn({ err }, 'failed to call DEAD_MANS_SWITCH_URL; will retry'),
  });
};
