import type { SiteTestRequest, TestItem } from '@perennial/domain/delivery/site-test/rules';
import { proxyActivities, workflowInfo } from '@temporalio/workflow';

/** Tests one site, for somebody who waits for the result. */
export async function siteTest(request: SiteTestRequest): Promise<TestItem[]> {
  const { testSite } = proxyActivities<{ testSite: (request: SiteTestRequest) => Promise<TestItem[]> }>({
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
    startToCloseTimeout: '1m',
    retry: { maximumAttempts: 1 },
    summary: request.site,
    priority: { priorityKey: 2, fairnessKey: request.tenant.slice(0, 64) },
  });
  return testSite(request);
}
