/** Starts and wakes the workflows of the queued jobs, whatever happens to this process. The worker does their work. */

import type { Job, JobKind } from '@perennial/domain/platform/background/rules';
import { backOffMs } from '@perennial/domain/time/back-off';
import type { Logger } from '@perennial/service-kit/logger';
import { type Poller, poll } from '@perennial/service-kit/poll';
import { inSpan, workflowIdAttribute } from '@perennial/service-kit/tracing';
import type { PlatformStore } from '@perennial/store/open';
import type { DueJob } from '@perennial/store/platform/job/repository';
import type { StartRow } from '@perennial/store/platform/start/port';

export type RelayDeps = {
  store: Pick<PlatformStore, 'jobs' | 'starts' | 'queues'>;
  start: (row: StartRow) => Promise<void>;
  startJob: (kind: JobKind, job: Job) => Promise<void>;
  /** Failures that say nothing about the row: the server is unreachable or busy. */
  isTransient: (e: unknown) => boolean;
  now: () => number;
  logger: Logger;
};

/** An unfinished job is due again after this delay, which restarts a workflow that was lost or never started. */
const jobLeaseMs = 30_000;
/** Small, because a new page waits for the current batch. */
const batch = 32;
/** Concurrent starts. More would only queue up at the server, ahead of other vendors' timers. */
const lanes = 4;
const maxAttempts = 10;
/** No longer than a writer leases its own row, so that the row of a dead process is sent when its lease ends. */
const maxPauseMs = 5_000;

/** Returns false after an outage, which counts as no attempt. */
const sendStart = (
  { store, start, isTransient, now, logger }: RelayDeps,
  row: StartRow,
): Promise<boolean> => {
  const attributes = { ...workflowIdAttribute(row.workflowId), 'perennial.attempt': row.attempts + 1 };
  return inSpan('relay', { kind: 'CONSUMER', parent: row.traceparent, attributes }, async (span) => {
    try {
      await start(row);
      await store.starts.done(row.id);
      return true;
    } catch (e) {
      span.fail(e);
      const error = e instanceof Error ? e.message : String(e);
      const park = !isTransient(e) && row.attempts + 1 >= maxAttempts;
      logger[park ? 'error' : 'warn'](
        { workflowId: row.workflowId, error, park },
        'failed to start the workflow',
      );
      if (isTransient(e)) return false;
      const retryAt = now() + backOffMs(row.attempts, { firstMs: 500, maxMs: 60_000 });
      await store.starts.failed(row.id, error, retryAt, park);
      return true;
    }
  });
};

/** Returns false after an outage. A job that fails is repeated when its lease expires. */
const send = async (deps: RelayDeps, due: DueJob): Promise<boolean> => {
  if (due.kind === 'start') return sendStart(deps, due);
  const { kind, ...job } = due;
  try {
    await deps.startJob(kind, job);
    return true;
  } catch (err) {
    deps.logger.warn({ err, ...due }, "failed to start the job's workflow; will retry");
    return !deps.isTransient(err);
  }
};

/** Returns the number of jobs leased. An outage or `isOver` ends the batch early; the rest keep their leases. */
export const relayOnce = async (deps: RelayDeps, isOver: () => boolean = () => false): Promise<number> => {
  const jobs = await deps.store.jobs.lease(deps.now(), jobLeaseMs, batch);
  const waiting = [...jobs];
  const work = async (): Promise<void> => {
    for (let job = waiting.shift(); job && !isOver(); job = waiting.shift())
      if (!(await send(deps, job))) waiting.length = 0;
  };
  await Promise.all(Array.from({ length: Math.min(lanes, jobs.length) }, work));
  return jobs.length;
};

/**
 * A ticket that this process opens is started at once, without a read of the queue. In a burst or an outage the rest go
 * through the queue, where vendors take turns.
 */
export const runRelay = (deps: RelayDeps, intervalMs = 250): Pick<Poller, 'stop'> => {
  const { queues, starts } = deps.store;
  const onError = (err: unknown): void =>
    deps.logger.warn({ err }, 'failed to relay the queued jobs; will retry');
  const sending = new Set<Promise<unknown>>();
  const attached = starts.attach({
    hasRoom: () => sending.size < lanes,
    send(row) {
      const sent = sendStart(deps, row)
        .catch(onError)
        .finally(() => sending.delete(sent));
      sending.add(sent);
    },
  });
  const loop = poll({
    async work(stopping) {
      const dueInMs = await queues.dueInMs('jobs');
      if (dueInMs > 0) return Math.min(dueInMs, maxPauseMs);
      await relayOnce(deps, () => stopping.aborted);
      return true;
    },
    wakeUps: queues.wakeUps('jobs'),
    intervalMs,
    onError,
  });
  return {
    async stop() {
      await attached;
      await starts.attach(undefined);
      await Promise.all([loop.stop(), ...sending]);
    },
  };
};
