import {
  isSameRecord,
  numberConflict,
  type RecordIdentity,
} from '@perennial/domain/platform/flow/identity/rules';
import { inParts } from '@perennial/domain/platform/flow/parts/rules';
import {
  type Client,
  WorkflowExecutionAlreadyStartedError,
  type WorkflowStartOptions,
} from '@temporalio/client';
import { readInput, restartMemo } from './history.ts';

type Input = { record: RecordIdentity };

export type Restart = {
  /** Start even though an earlier workflow with this id has closed. Only reconciliation does. */
  restart?: boolean;
};

/**
 * Starts a record's workflow. Repeating the start changes nothing, even after the workflow has closed.
 * @throws Error if the workflow id is taken by another record.
 */
export const startOnce = async (
  client: Client,
  type: string,
  input: Input & Record<string, unknown>,
  { restart = false, ...options }: Omit<WorkflowStartOptions, 'args'> & { restart?: boolean | undefined },
): Promise<void> => {
  const memo = restart ? await restartMemo(client, options.workflowId) : {};
  try {
    await client.workflow.start(type, {
      ...options,
      ...(restart && { memo: { ...options.memo, ...memo } }),
      args: type === 'migration' || type === 'upgrade' ? inParts(input) : [input],
      workflowIdConflictPolicy: 'FAIL',
      workflowIdReusePolicy: restart ? 'ALLOW_DUPLICATE' : 'REJECT_DUPLICATE',
    });
  } catch (e) {
    if (!(e instanceof WorkflowExecutionAlreadyStartedError)) throw e;
    const existing = await readInput<Input>(client, options.workflowId);
    if (!isSameRecord(existing.record, input.record))
      throw new Error(`failed to start ${options.workflowId}: ${numberConflict.message}`, { cause: e });
  }
};
