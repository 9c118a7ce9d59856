/** The ways in which a workflow stops serving its record. */
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import type { Temporal } from '@perennial/temporal/connect';
import { type Inspection, inspectWorkflow } from '@perennial/temporal/inspect';

type Client = Temporal['client'];

const until = async (
  client: Client,
  workflowId: string,
  holds: (run?: Inspection) => boolean,
): Promise<void> => {
  while (!holds(await inspectWorkflow(client, workflowId))) await wait(100);
};

/** `ResetReapplyExcludeType`: signals and updates. */
const laterMessages = [1, 2];

/** Resets the workflow to its first task. */
export const rewind = async (client: Client, workflowId: string, keepsMessages = false): Promise<void> => {
  const { events } = await client.workflow.getHandle(workflowId).fetchHistory();
  await client.workflowService.resetWorkflowExecution({
    namespace: client.options.namespace,
    workflowExecution: { workflowId },
    workflowTaskFinishEventId: events?.find((event) => event.workflowTaskCompletedEventAttributes)?.eventId,
    resetReapplyExcludeTypes: keepsMessages ? [] : laterMessages,
    requestId: randomUUID(),
    reason: 'test',
  });
};

export const sabotages = {
  /** A signal without its argument fails every task, as any bug would. */
  async stuck(client, workflowId) {
    await client.workflow
      .getHandle(workflowId)
      .signal(workflowId.startsWith('approval/') ? 'command' : 'approval-outcome');
    await until(client, workflowId, (run) => run?.trouble === 'failing');
  },
  cancelled: async (client, workflowId) => void (await client.workflow.getHandle(workflowId).cancel()),
  terminated: async (client, workflowId) =>
    void (await client.workflow.getHandle(workflowId).terminate('test')),
  reset: (client, workflowId) => rewind(client, workflowId),
  /** Temporal takes up to a minute. */
  async deleted(client, workflowId) {
    await client.workflowService.deleteWorkflowExecution({
      namespace: client.options.namespace,
      workflowExecution: { workflowId },
    });
    await until(client, workflowId, (run) => run === undefined);
  },
} satisfies Record<string, (client: Client, workflowId: string) => Promise<void>>;
