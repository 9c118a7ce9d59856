import type { CheckRequest, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { proxyActivities, workflowInfo } from '@temporalio/workflow';

/** Runs one check once, for somebody who waits for it. */
export async function tryCheck(request: CheckRequest): Promise<ProbeResult> {
  const { tryCheck: run } = proxyActivities<{ tryCheck: (request: CheckRequest) => Promise<ProbeResult> }>({
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
    startToCloseTimeout: '3m',
    retry: { maximumAttempts: 1 },
    summary: request.check.probe.how,
    priority: { priorityKey: 2, fairnessKey: request.tenant.slice(0, 64) },
  });
  return run(request);
}
