import type { Job, JobKind, JobProgress } from '@perennial/domain/platform/background/rules';
import type { Store } from '../store.ts';

/** Stands in for the relay and the workflow: takes each due job up to its next wait. Returns the number of jobs. */
export const stepJobs = async (
  kind: JobKind,
  { store, now }: { store: Store; now: () => number },
  step: (job: Job) => Promise<JobProgress>,
): Promise<number> => {
  const jobs = await store.jobs.lease(now(), 30_000, 16, kind);
  for (const job of jobs) while ((await step(job)).waitMs === 0);
  return jobs.length;
};
