/** Finds the workflows of records that somebody has cancelled or terminated, e.g. in Temporal UI. */
import { type Client, isGrpcServiceError } from '@temporalio/client';
import { parseWorkflowId } from './ids.ts';

export type StoppedRun = Record<'kind' | 'tenant' | 'no' | 'workflowId' | 'runId', string> & {
  how: 'cancelled' | 'terminated';
};

/** Not jobs, which the relay restarts, nor table copies, which their migration cancels itself. */
const types = ['ticket', 'approval', 'migration', 'upgrade', 'wave', 'site-upgrade', 'quarterly-report'];
/** `WORKFLOW_EXECUTION_STATUS_CANCELED` */
const cancelled = 4;
/** A gRPC status: the run has passed the namespace's retention. */
const notFound = 5;

/** Runs that ended after `since` (epoch ms) and that no later run has replaced. Reads no payloads. */
export async function* stoppedRuns(
  { workflowService, options: { namespace } }: Client,
  taskQueue: string,
  since: number,
): AsyncGenerator<StoppedRun> {
  const query = [
    "ExecutionStatus IN ('Canceled', 'Terminated')",
    `WorkflowType IN (${types.map((type) => `'${type}'`).join(', ')})`,
    `TaskQueue = '${taskQueue}'`,
    `CloseTime > '${new Date(since).toISOString()}'`,
  ].join(' AND ');
  const latestRun = (workflowId: string) =>
    workflowService.describeWorkflowExecution({ namespace, execution: { workflowId } }).then(
      ({ workflowExecutionInfo }) => workflowExecutionInfo?.execution?.runId,
      (e: unknown) => (isGrpcServiceError(e) && e.code === notFound ? undefined : Promise.reject(e)),
    );
  for (let nextPageToken: Uint8Array | undefined; nextPageToken?.length !== 0; ) {
    const page = await workflowService.listWorkflowExecutions({ namespace, query, nextPageToken });
    for (const { execution, status } of page.executions) {
      const [workflowId, runId] = [execution?.workflowId ?? '', execution?.runId ?? ''];
      const id = parseWorkflowId(workflowId);
      if (id && (await latestRun(workflowId)) === runId)
        yield { ...id, workflowId, runId, how: status === cancelled ? 'cancelled' : 'terminated' };
    }
    nextPageToken = page.nextPageToken;
  }
}
