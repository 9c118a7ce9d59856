/** Starts the workflows intake has promised: each once, in the order they came, whatever happens to this process. */

import { backOffMs } from '@perennial/domain/time/back-off';
import type { Logger } from '@perennial/service-kit/logger';
import { type Poller, poll } from '@perennial/service-kit/poll';
import { inSpan, workflowIdAttribute } from '@perennial/service-kit/tracing';
import type { StartOutbox, StartRow } from '@perennial/store/ports';
import type { QueueRepository } from '@perennial/store/queue/repository';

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
const lanes = 4;
const maxAttempts = 10;

/** One turn: answers how many rows were taken. `over` ends it early; rows not reached keep their lease until it runs out. */
export const relayOnce = async (
  { starts, start, isTransient, now, logger }: RelayDeps,
  over: () => boolean = () => false,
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
          await starts.failed(
            row.id,
            error,
            now() + backOffMs(row.attempts, { firstMs: 500, maxMs: 60_000 }),
            park,
          );
      }
    });
  };
  const work = async (): Promise<void> => {
    for (let row = waiting.shift(); row && !away && !over(); row = waiting.shift()) await relay(row);
  };
  await Promise.all(Array.from({ length: Math.min(lanes, rows.length) }, work));
  return rows.length;
};

export const runRelay = (deps: RelayDeps & { queues: QueueRepository }, intervalMs = 250): Poller =>
  poll({
    work: (stopping) => relayOnce(deps, () => stopping.aborted).then(() => deps.queues.dueInMs('starts')),
    wakeUps: deps.queues.wakeUps('starts'),
    intervalMs,
    onError: (err) => deps.logger.warn({ err }, 'failed to read the start outbox; will retry'),
  });
