import type { Client } from '@temporalio/client';

export type Execution = { workflowId: string; runId: string };

/** Whether a run is the result of a reset, and which run started it as its child. */
export const lineageOf = async (
  { workflowService, options: { namespace } }: Client,
  execution: Execution,
): Promise<{ isReset: boolean; parent?: Execution }> => {
  const { history } = await workflowService.getWorkflowExecutionHistory({
    namespace,
    execution,
    maximumPageSize: 1,
  });
  const started = history?.events?.[0]?.workflowExecutionStartedEventAttributes;
  const { workflowId, runId } = started?.parentWorkflowExecution ?? {};
  return {
    // A reset copies the first event, with the id of the run that wrote it.
    isReset: (started?.originalExecutionRunId || execution.runId) !== execution.runId,
    ...(workflowId && runId ? { parent: { workflowId, runId } } : {}),
  };
};
