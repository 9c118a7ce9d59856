import type { Client } from '@temporalio/client';

/** Applies to the workflow's further tasks, also after it continues as new. */
export const setPriority = async (
  { workflowService, options: { namespace } }: Client,
  workflowId: string,
  priority: { priorityKey: number; fairnessKey: string },
): Promise<void> => {
  await workflowService.updateWorkflowExecutionOptions({
    namespace,
    workflowExecution: { workflowId },
    workflowExecutionOptions: { priority },
    updateMask: { paths: ['priority'] },
  });
};
