/** Runs one module's checks at one site for a self-diagnosis. Its id is `diagnosis/{tenant}/{id}`. */
import type { CheckRun, Finding } from '@perennial/domain/prevention/diagnosis/rules';
import { proxyActivities, workflowInfo } from '@temporalio/workflow';
import type { TicketActivities } from '../../desk/ticket/activities.ts';

export async function diagnosis({ tenant, site, module }: CheckRun): Promise<Finding[]> {
  const { taskQueue, workflowId } = workflowInfo();
  const { runChecks } = proxyActivities<TicketActivities>({
    taskQueue: taskQueue.replace(/-flow$/, '-io'),
    startToCloseTimeout: '3m',
    // A retry would load a site that may already be in trouble.
    retry: { maximumAttempts: 1 },
    priority: { fairnessKey: tenant.slice(0, 64) },
  });
  const results = await runChecks({ tenant, site, module, workflowId, attempt: 1 });
  return results.map(({ check = '', ...result }) => ({ source: 'check', id: check, ...result }));
}
