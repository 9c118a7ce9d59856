/** The ways in which a record loses its workflow, applied to a real server. */
import { randomUUID } from 'node:crypto';
import type { Temporal } from '@perennial/temporal/connect';
import { isGone } from '@perennial/temporal/failures';
import { vi } from 'vitest';

type Fault = (client: Temporal['client'], workflowId: string) => Promise<unknown>;

const signals: Record<string, string> = { wave: 'order', approval: 'command' };

/** Unlike `describe`, it decodes no memo, so the client needs no key. */
const currentRun = async (client: Temporal['client'], workflowId: string): Promise<string | undefined> => {
  const found = await client.workflowService.describeWorkflowExecution({
    namespace: client.options.namespace,
    execution: { workflowId },
  });
  return found.workflowExecutionInfo?.execution?.runId ?? undefined;
};

export const workflowFaults = {
  terminated: (client, workflowId) => client.workflow.getHandle(workflowId).terminate('test'),
  cancelled: (client, workflowId) => client.workflow.getHandle(workflowId).cancel(),
  /** A signal without its argument fails every workflow task, as a bug would. */
  stuck: (client, workflowId) =>
    client.workflow
      .getHandle(workflowId)
      .signal(signals[workflowId.split('/')[0] ?? ''] ?? 'approval-outcome'),
  /** To its first task, with its signals and updates applied again. */
  async reset(client, workflowId) {
    // A run that has just continued as new has no completed task yet, and the next run may begin meanwhile.
    const runId = await currentRun(client, workflowId);
    const firstTask = async () => {
      const { events } = await client.workflow.getHandle(workflowId, runId).fetchHistory();
      return events?.find((event) => event.workflowTaskCompletedEventAttributes);
    };
    const { eventId } = await vi.waitUntil(firstTask, { timeout: 30_000, interval: 200 });
    await client.workflowService.resetWorkflowExecution({
      namespace: client.options.namespace,
      workflowExecution: { workflowId, runId },
      workflowTaskFinishEventId: eventId,
      requestId: randomUUID(),
      reason: 'test',
    });
  },
  async deleted(client, workflowId) {
    const { namespace } = client.options;
    const runId = await currentRun(client, workflowId);
    await client.workflowService.deleteWorkflowExecution({
      namespace,
      workflowExecution: { workflowId, runId },
    });
    const isDeleted = () =>
      client.workflow
        .getHandle(workflowId, runId)
        .fetchHistory()
        .then(() => false, isGone);
    await vi.waitUntil(isDeleted, { timeout: 150_000, interval: 500 });
  },
} satisfies Record<string, Fault>;
