import type { QueryBatch, RunQueries } from '@perennial/domain/bi/batch';
import type { ProbeResult } from '@perennial/domain/probe/rules';
import { proxyActivities, workflowInfo } from '@temporalio/workflow';

/** Runs all queries of a dashboard in one activity, for somebody who waits for them. */
export async function erpQuery(batch: QueryBatch): Promise<ProbeResult[]> {
  const { runQueries } = proxyActivities<{ runQueries: RunQueries }>({
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
    scheduleToStartTimeout: '15s',
    startToCloseTimeout: '2m',
    retry: { maximumAttempts: 1 },
    summary: `${batch.queries.length} queries`,
    priority: { priorityKey: 2, fairnessKey: batch.tenant.slice(0, 64) },
  });
  return runQueries(batch);
}
