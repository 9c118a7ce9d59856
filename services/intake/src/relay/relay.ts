/** Starts the workflows intake has promised: each once, in the order they came, whatever happens to this process. */

import type { Logger } from '@perennial/service-kit/logger';
import { type Poller, poll } from '@perennial/service-kit/poll';
import { inSpan, workflowIdAttribute } from '@perennial/service-kit/tracing';
import type { StartOutbox, StartRow } from '@perennial/store/ports';

export type RelayDeps = {
  starts: StartOutbox;
  start: (row: StartRow) => Promise<void>;
  /** Failures that say nothing about the row: the server is away or busy. */
  isTransient: (e: unknown) => boolean;
  now: () => number;
  logger: Logger;
};

/** Longer than a start may take. A row that met an outage is looked at again when this has run out. */
const leaseMs = 8_000;
const batch = 64;
/** Concurrent starts. More would only queue up at the server, ahead of other vendors' timers. */
const lanes = 8;
const maxAttempts = 10;
/** For this long, a burst of new records gets the CPU to be accepted, and their starts go one at a time. */
const yieldMs = 3_000;

/**
 * Starts one batch and returns its size. `over` ends it early, and the remaining rows are due again when their lease
 * expires. `isBursting` tells whether new records are still arriving.
 */
export const relayOnce = async (
  { starts, start, isTransient, now, logger }: RelayDeps,
  over: () => boolean = () => false,
  isBursting: () => boolean = () => false,
): Promise<number> => {
  const rows = await starts.lease(now(), leaseMs, batch);
  const waiting = [...rows];
  let away = false;
  const relay = (row: StartRow): Promise<void> => {
    const attributes = { ...workflowIdAttribute(row.workflowId), 'perennial.attempt': row.attempts + 1 };
    return inSpan('relay', { kind: 'CONSUMER', parent: row.traceparent, attributes }, async (span) => {
      try {
        await start(row);
        await starts.done(row.id);
      } catch (e) {
        span.fail(e);
        const error = e instanceof Error ? e.message : String(e);
        // An outage says nothing of the row: it counts no try, and nobody else of this batch need find out.
        away ||= isTransient(e);
        const park = !isTransient(e) && row.attempts + 1 >= maxAttempts;
        logger[park ? 'error' : 'warn'](
          { workflowId: row.workflowId, error, park },
          'failed to start the workflow',
        );
        if (!isTransient(e))
          await starts.failed(row.id, error, now() + Math.min(60_000, 500 * 2 ** row.attempts), park);
      }
    });
  };
  const work = async (goesOn: () => boolean): Promise<void> => {
    while (goesOn() && !away && !over()) {
      const row = waiting.shift();
      if (!row) return;
      await relay(row);
    }
  };
  await work(() => isBursting() && waiting.every(({ createdAt }) => now() - createdAt < yieldMs));
  await Promise.all(Array.from({ length: Math.min(lanes, waiting.length) }, () => work(() => true)));
  return rows.length;
};

/** `wake` is called for each new record. One within this time of the last means that a burst is still going on. */
const burstGapMs = 500;

export const runRelay = (deps: RelayDeps, intervalMs = 250): Poller => {
  let wokenAt = Number.NEGATIVE_INFINITY;
  const isBursting = (): boolean => deps.now() - wokenAt < burstGapMs;
  const { wake, stop } = poll({
    work: async (stopping) => (await relayOnce(deps, () => stopping.aborted, isBursting)) > 0,
    intervalMs,
    onError: (err) => deps.logger.warn({ err }, 'failed to read the start outbox; will retry'),
  });
  return {
    wake: () => {
      wokenAt = deps.now();
      wake();
    },
    stop,
  };
};
