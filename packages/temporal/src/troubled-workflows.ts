/** Lists workflows by Temporal's visibility store, which may lag. Reads no payloads. */
import { type Client, isGrpcServiceError } from '@temporalio/client';

const invalidArgument = 3;

/** Only the first page, newest first. */
const list = async (
  { workflowService, options: { namespace } }: Client,
  taskQueue: string,
  condition: string,
): Promise<string[]> => {
  const query = `${condition} AND TaskQueue = '${taskQueue}'`;
  const { executions } = await workflowService.listWorkflowExecutions({ namespace, query, pageSize: 1_000 });
  return executions.map(({ execution }) => execution?.workflowId ?? '');
};

/** Those with a run that ended abnormally after `since` (epoch ms). A reset also terminates a run. */
export const stoppedWorkflows = async (
  client: Client,
  taskQueue: string,
  since: number,
): Promise<string[]> => {
  const closed = `CloseTime > '${new Date(since).toISOString()}'`;
  // One query for each status: with `IN`, it took eight times the CPU among 36,000 running workflows.
  const lists = ['Canceled', 'Terminated', 'Failed', 'TimedOut'].map((status) =>
    list(client, taskQueue, `ExecutionStatus = '${status}' AND ${closed}`),
  );
  return (await Promise.all(lists)).flat();
};

/** Those whose tasks keep failing or timing out. An older server, which lacks the attribute, reports none. */
export const failingWorkflows = (client: Client, taskQueue: string): Promise<string[]> =>
  list(
    client,
    taskQueue,
    "TemporalReportedProblems IN ('category=WorkflowTaskFailed', 'category=WorkflowTaskTimedOut') AND ExecutionStatus = 'Running'",
  ).catch((e: unknown) => (isGrpcServiceError(e) && e.code === invalidArgument ? [] : Promise.reject(e)));
