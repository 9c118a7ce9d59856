import { type AnyEnvelope, actionUpdate } from '@perennial/domain/desk/ticket/commands/rules';
import type { Client } from '@temporalio/client';
import { asDomainError } from './failures.ts';
import { updateIdOf } from './update-id.ts';

export const commandTimeoutMs = 5_000;

const within = async <T>(client: Client, timeoutMs: number, call: () => Promise<T>): Promise<T> => {
  try {
    return await client.withDeadline(Date.now() + timeoutMs, call);
  } catch (e) {
    throw asDomainError(e);
  }
};

/**
 * Gives a ticket a command and waits until it is applied. Unless the envelope has a `handover`, it is then also stored.
 * Repeating it with the same envelope id applies nothing twice.
 * @throws DomainError with the workflow's own code; `flow.unavailable` when there is no response within `timeoutMs`;
 * `ticket.archived` when the workflow has ended or there is none.
 */
export const commandTicket = <Result = { seq: number; rev: number }>(
  client: Client,
  workflowId: string,
  envelope: AnyEnvelope,
  timeoutMs = commandTimeoutMs,
): Promise<Result> =>
  within(client, timeoutMs, () =>
    client.workflow
      .getHandle(workflowId)
      .executeUpdate<Result, [AnyEnvelope]>(envelope.following ? actionUpdate : envelope.name, {
        updateId: updateIdOf(envelope.id, envelope),
        args: [envelope],
      }),
  );

/** Waits until the workflow itself has stored the events that it handed to callers. */
export const flushTicket = (
  client: Client,
  workflowId: string,
  timeoutMs = commandTimeoutMs,
): Promise<void> =>
  within(client, timeoutMs, () => client.workflow.getHandle(workflowId).executeUpdate<void, []>('flush'));

/** Asks the workflow to write its read model again. */
export const reflushTicket = async (client: Client, workflowId: string): Promise<void> => {
  await client.workflow.getHandle(workflowId).signal('reflush');
};
