/** Work that would not survive a move to an empty Temporal. */
import { genericJobWorkflow, jobKinds } from '@perennial/domain/platform/background/rules';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { watchdogRepository } from '@perennial/store/platform/watchdog/repository';
import type { Temporal } from '@perennial/temporal/connect';

/** These keep all their state in the store, and each of their steps can be repeated. */
const alwaysResumable = new Set<string>([...jobKinds, genericJobWorkflow, 'periodic-work']);

/** These resume from the store while they wait. An interrupted drill would count the move as recovery time. */
const resumableWhenIdle = new Set(['ticket', 'approval', 'quarterly-report', 'drill']);

/** Workflow ids of the open migrations and upgrades, which a move would interrupt. */
export const openRuns = (uri: string): Promise<string[]> =>
  withClient(uri, async (client) => {
    const { open } = watchdogRepository(contextOf(client));
    return [...(await open('migration')), ...(await open('upgrade'))];
  });

/** Ids of the running workflows that cannot be resumed now. That includes every type that is not listed above. */
export const busyWorkflows = async ({
  connection: { workflowService },
  namespace,
}: Pick<Temporal, 'connection' | 'namespace'>): Promise<string[]> => {
  const isBusy = async (type: string, workflowId: string): Promise<boolean> => {
    if (!resumableWhenIdle.has(type)) return !alwaysResumable.has(type);
    const { pendingActivities, pendingWorkflowTask } = await workflowService.describeWorkflowExecution({
      namespace,
      execution: { workflowId },
    });
    return pendingActivities.length > 0 || Boolean(pendingWorkflowTask);
  };
  const busy: string[] = [];
  const query = "ExecutionStatus = 'Running'";
  for (let nextPageToken: Uint8Array | undefined; nextPageToken?.length !== 0;) {
    const page = await workflowService.listWorkflowExecutions({ namespace, query, nextPageToken });
    for (const { type, execution } of page.executions) {
      const workflowId = execution?.workflowId ?? '';
      if (await isBusy(type?.name ?? '', workflowId)) busy.push(workflowId);
    }
    nextPageToken = page.nextPageToken;
  }
  return busy;
};
