import type { DomainError } from '@perennial/domain/errors';
import type { Client } from '@temporalio/client';
import { asDomainError, isGone } from './failures.ts';
import { updateIdOf } from './update-id.ts';

/** What the store holds once a command is answered. */
export type Commanded<S extends string> = { seq: number; rev: number; state: S };

/** Anything a run takes as an update of its own name. */
type Command = { id: string; name: string };

/**
 * Gives a run a command and waits until the store holds what it did. Repeating it with the same id does nothing twice.
 * @throws DomainError of the run's own rules; `gone()` where it has ended; `flow.unavailable` when there is no answer within `timeoutMs`.
 */
export const commandRun = async <S extends string>(
  client: Client,
  workflowId: string,
  command: Command,
  gone: () => DomainError,
  timeoutMs = 5_000,
): Promise<Commanded<S>> => {
  try {
    return await client.withDeadline(Date.now() + timeoutMs, () =>
      client.workflow.getHandle(workflowId).executeUpdate<Commanded<S>, [Command]>(command.name, {
        updateId: updateIdOf(command.id, command),
        args: [command],
      }),
    );
  } catch (e) {
    throw isGone(e) ? gone() : asDomainError(e);
  }
};
