import type { YearActivities } from '@perennial/definitions/contract-year/contract';
import type { Job } from '@perennial/domain/background/rules';
import { progressOfYear } from '@perennial/features/contract-year/actions/progress';
import type { YearDeps } from '@perennial/features/contract-year/actions/step';
import { sweepYears } from '@perennial/features/contract-year/actions/sweep';
import type { UseCaseDeps } from '@perennial/features/deps';
import { sweepProblems } from '@perennial/features/problem/actions/sweep';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { Context } from '@temporalio/activity';
import { withHeartbeat } from '../migration/heartbeat.ts';

const isRunning = async (job: Job): Promise<boolean> => {
  try {
    const handle = Context.current().client.workflow.getHandle(jobWorkflowId('contract-year', job));
    return (await handle.describe()).status.name === 'RUNNING';
  } catch (e) {
    if (e instanceof Error && e.name === 'WorkflowNotFoundError') return false;
    throw e;
  }
};

export const yearActivities = (deps: YearDeps & Pick<UseCaseDeps, 'logger'>): YearActivities => {
  const displayOf = vendorDisplays(deps.store);
  return {
    advanceContractYear: (job, at) =>
      withHeartbeat(async () => {
        // Temporal's clock may be ahead of this one, and a timer that has fired must find its deadline passed.
        const now = (): number => Math.max(deps.now(), at);
        return progressOfYear({ ...deps, now }, job, (await displayOf(job.tenant)).locale);
      }),
    sweepContractYears: () => withHeartbeat(() => sweepYears({ ...deps, isRunning })),
    sweepProblems: () => withHeartbeat(() => sweepProblems(deps)),
  };
};
