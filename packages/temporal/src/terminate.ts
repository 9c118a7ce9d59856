import type { Client } from '@temporalio/client';
import { isGone } from './failures.ts';

/** Does nothing if the workflow has ended or does not exist. Without `runId`, terminates its current run. */
export const terminate = async (
  client: Client,
  { workflowId, runId }: { workflowId: string; runId?: string },
  reason: string,
): Promise<void> => {
  try {
    await client.workflow.getHandle(workflowId, runId).terminate(reason);
  } catch (e) {
    if (!isGone(e)) throw e;
  }
};
