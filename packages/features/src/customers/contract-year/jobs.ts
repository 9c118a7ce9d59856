import type { YearProgress } from '@perennial/definitions/customers/contract-year/contract';
import type { Job } from '@perennial/domain/platform/background/rules';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { defineJobs, type JobDeps } from '../../background.ts';
import { progressOfYear } from './actions/progress.ts';
import { sweepYears } from './actions/sweep.ts';
import { meta } from './meta.ts';

const isRunning = async ({ client }: JobDeps, job: Job): Promise<boolean> => {
  try {
    const handle = client.workflow.getHandle(jobWorkflowId('contract-year', job));
    return (await handle.describe()).status.name === 'RUNNING';
  } catch (e) {
    if (e instanceof Error && e.name === 'WorkflowNotFoundError') return false;
    throw e;
  }
};

const advanceContractYear = async (deps: JobDeps, job: Job, at: number): Promise<YearProgress | null> => {
  // Temporal's clock may be ahead of this one, and a timer that has fired must find its deadline passed.
  const now = (): number => Math.max(deps.now(), at);
  return progressOfYear({ ...deps, now }, job, (await deps.displayOf(job.tenant)).locale);
};

export const jobs = defineJobs(meta, {
  activities: { advanceContractYear },
  tasks: { sweepContractYears: (deps) => sweepYears({ ...deps, isRunning: (job) => isRunning(deps, job) }) },
});
