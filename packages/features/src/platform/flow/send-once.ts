import { DomainError } from '@perennial/domain/errors';
import type { Store } from '../../store.ts';

export type CommandStore = Pick<Store, 'appliedCommands' | 'watchdog'>;

/** Temporal reports a lost workflow like one that has ended. */
const mayBeStalled = (e: unknown): boolean =>
  e instanceof DomainError &&
  (['flow.unavailable', 'flow.notStarted', 'ticket.archived'].includes(e.code) ||
    ['state.over', 'state.closed'].includes(e.details.errors?.[0]?.code ?? ''));

/**
 * Sends a command, unless the store has its result already. Omit `commandId` for a command that is known to be new.
 * The watchdog examines a workflow that does not take it.
 */
export const sendOnce = async <T>(
  { appliedCommands, watchdog }: CommandStore,
  workflowId: string,
  commandId: string | undefined,
  send: () => Promise<T>,
): Promise<T | undefined> => {
  if (commandId !== undefined && (await appliedCommands.has(workflowId, commandId))) return undefined;
  try {
    return await send();
  } catch (e) {
    if (mayBeStalled(e)) await watchdog.suspect(workflowId);
    throw e;
  }
};
