import type { Job, JobKind, JobProgress } from '@perennial/domain/background/rules';
import { leaseJobs } from '../lease-jobs.ts';
import type { Store } from '../store.ts';

/** Stands in for the relay and the workflow: takes each due job up to its next wait. Returns the number of jobs. */
export const stepJobs = async (
  kind: JobKind,
  { store, now }: { store: Store; now: () => number },
  step: (job: Job) => Promise<JobProgress>,
): Promise<number> => {
  const jobs = await leaseJobs[kind](store, now());
  for (const job of jobs) while ((await step(job)).waitMs === 0);
  return jobs.length;
};
