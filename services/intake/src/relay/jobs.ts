/** The part of the relay that starts the workflows of background jobs. The worker does their work. */
import type { Job, JobKind } from '@perennial/domain/background/rules';
import type { UseCaseDeps } from '@perennial/features/deps';
import { type Poller, poll } from '@perennial/service-kit/poll';

export type JobRelayDeps = Pick<UseCaseDeps, 'store' | 'now' | 'logger'> & {
  start: (kind: JobKind, job: Job) => Promise<void>;
};

/** A job that is still unfinished after this time is due again, which restarts a workflow that was lost or never started. */
const leaseMs = 30_000;
/** Small, because a new page waits for the starts of the current batch. */
const batch = 32;

/** Returns the number of jobs leased. A start that fails is repeated when the lease expires. */
export const relayJobsOnce = async ({ store, now, logger, start }: JobRelayDeps): Promise<number> => {
  const jobs = await store.jobs.lease(now(), leaseMs, batch);
  await Promise.all(
    jobs.map(({ kind, ...job }) =>
      start(kind, job).catch((err: unknown) =>
        logger.warn({ err, kind, ...job }, "failed to start the job's workflow; will retry"),
      ),
    ),
  );
  return jobs.length;
};

export const runJobRelay = (deps: JobRelayDeps, intervalMs = 500): Poller =>
  poll({
    work: () => relayJobsOnce(deps).then(() => deps.store.queues.dueInMs('jobs')),
    wakeUps: deps.store.queues.wakeUps('jobs'),
    intervalMs,
    onError: (err) => deps.logger.warn({ err }, 'failed to read the queued jobs; will retry'),
  });
