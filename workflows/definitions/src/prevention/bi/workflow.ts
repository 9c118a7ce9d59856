import type { QueryBatch } from '@perennial/domain/prevention/probe/batch';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { proxyActivities, proxyLocalActivities, workflowInfo } from '@temporalio/workflow';
import type { QueryActivities } from './contract.ts';

/**
 * Runs all queries of a dashboard, for somebody who waits for them. Those that finish within `localMs` need only one
 * workflow task. Slower ones go on in an ordinary activity, so that they do not keep that task from the SLA clocks.
 */
export async function erpQuery(batch: QueryBatch, localMs?: number): Promise<ProbeResult[]> {
  const shared = {
    startToCloseTimeout: '2m',
    retry: { maximumAttempts: 1 },
    summary: `${batch.queries.length} queries`,
  } as const;
  const quick =
    localMs !== undefined &&
    (await proxyLocalActivities<QueryActivities>(shared).startQueries(batch, localMs));
  if (quick) return quick;
  return proxyActivities<QueryActivities>({
    ...shared,
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
    scheduleToStartTimeout: '15s',
    priority: { priorityKey: 2, fairnessKey: batch.tenant.slice(0, 64) },
  }).runQueries(batch);
}
