/** The part of the relay that starts the workflows of background jobs. The worker does their work. */
import { type Job, type JobKind, jobKinds } from '@perennial/domain/background/rules';
import type { UseCaseDeps } from '@perennial/features/deps';
import { leaseJobs } from '@perennial/features/lease-jobs';
import { type Poller, poll } from '@perennial/service-kit/poll';

export type JobRelayDeps = Pick<UseCaseDeps, 'store' | 'now' | 'logger'> & {
  start: (kind: JobKind, job: Job) => Promise<void>;
};

/** Returns the number of jobs leased. A start that fails is repeated when the lease expires. */
export const relayJobsOnce = async ({ store, now, logger, start }: JobRelayDeps): Promise<number> => {
  let leased = 0;
  for (const kind of jobKinds) {
    const jobs = await leaseJobs[kind](store, now());
    leased += jobs.length;
    await Promise.all(
      jobs.map((job) =>
        start(kind, job).catch((err: unknown) =>
          logger.warn({ err, kind, ...job }, "failed to start the job's workflow; will retry"),
        ),
      ),
    );
  }
  return leased;
};

export const runJobRelay = (deps: JobRelayDeps, intervalMs = 500): Poller =>
  poll({
    work: async () => (await relayJobsOnce(deps)) > 0,
    intervalMs,
    onError: (err) => deps.logger.warn({ err }, 'failed to read the queued jobs; will retry'),
  });
