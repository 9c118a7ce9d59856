/** What the server knows of a workflow's health. Needs no worker and reads no payload. */
import { divergedFailure } from '@perennial/domain/platform/flow/identity/rules';
import { type Client, isGrpcServiceError } from '@temporalio/client';
import type { Execution } from './lineage.ts';

export type Inspection = Execution & {
  status: 'running' | 'completed' | 'cancelled' | 'terminated' | 'ended';
  historyLength: number;
  priorityKey: number;
  /** Tasks that wait for a worker are no trouble, however long they wait. */
  trouble: 'failing' | 'timingOut' | 'behind' | 'notStoring' | undefined;
};

/** `WorkflowExecutionStatus`. A run that has continued as new, or is paused, counts as running. */
const closedStatuses: Record<number, Inspection['status']> = {
  2: 'completed',
  3: 'ended',
  4: 'cancelled',
  5: 'terminated',
  7: 'ended',
};
/** `WorkflowTaskFailedCause`s that are the server's doing: a new event or update, a cache reset, a failover, a reset. */
const harmlessCauses = [1, 13, 17, 18, 20, 31, 39];
const notFound = 5;
const manyAttempts = 10;

/** Whether a task has failed, not merely timed out, since the last one that completed. */
const hasFailedTask = async (
  { workflowService, options: { namespace } }: Client,
  execution: Execution,
): Promise<boolean> => {
  for (let nextPageToken: Uint8Array | undefined; nextPageToken?.length !== 0;) {
    const page = await workflowService.getWorkflowExecutionHistoryReverse({
      namespace,
      execution,
      maximumPageSize: 10,
      nextPageToken,
    });
    for (const event of page.history?.events ?? []) {
      if (event.workflowTaskCompletedEventAttributes) return false;
      const failed = event.workflowTaskFailedEventAttributes;
      if (failed && !harmlessCauses.includes(failed.cause ?? 0)) return true;
    }
    nextPageToken = page.nextPageToken;
  }
  return false;
};

/** Undefined if there is no such workflow. @throws if the server or the namespace is unavailable. */
export const inspectWorkflow = async (
  client: Client,
  workflowId: string,
): Promise<Inspection | undefined> => {
  const {
    workflowService,
    options: { namespace },
  } = client;
  const found = await workflowService
    .describeWorkflowExecution({ namespace, execution: { workflowId } })
    .catch(async (e: unknown) => {
      if (!isGrpcServiceError(e) || e.code !== notFound) throw e;
      // A missing namespace has the same status code.
      await workflowService.describeNamespace({ namespace });
    });
  if (!found) return undefined;
  const { workflowExecutionInfo: info, pendingWorkflowTask: task, pendingActivities } = found;
  const execution = { workflowId, runId: info?.execution?.runId ?? '' };
  const writes = pendingActivities.filter(({ activityType }) => activityType?.name?.startsWith('project'));
  const troubleOf = async (): Promise<Inspection['trouble']> => {
    if (task && (await hasFailedTask(client, execution))) return 'failing';
    if (writes.some(({ lastFailure }) => lastFailure?.applicationFailureInfo?.type === divergedFailure))
      return 'behind';
    if ((task?.attempt ?? 0) >= manyAttempts) return 'timingOut';
    return writes.some(({ attempt }) => (attempt ?? 0) >= manyAttempts) ? 'notStoring' : undefined;
  };
  const status = closedStatuses[info?.status ?? 0] ?? 'running';
  return {
    ...execution,
    status,
    historyLength: Number(info?.historyLength),
    priorityKey: info?.priority?.priorityKey ?? 0,
    trouble: status === 'running' ? await troubleOf() : undefined,
  };
};
