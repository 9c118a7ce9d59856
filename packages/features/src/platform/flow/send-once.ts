import { DomainError } from '@perennial/domain/errors';
import type { Store } from '../../store.ts';

export type CommandStore = Pick<Store, 'appliedCommands' | 'watchdog'>;

/** Temporal reports a lost workflow like one that has ended. */
const mayBeStalled = (e: unknown): boolean =>
  e instanceof DomainError &&
  (['flow.unavailable', 'flow.notStarted', 'ticket.archived'].includes(e.code) ||
    ['state.over', 'state.closed'].includes(e.details.errors?.[0]?.code ?? ''));

type Send = <T>(
  store: CommandStore,
  workflowId: string,
  commandId: string,
  send: () => Promise<T>,
) => Promise<T | undefined>;

/** The watchdog examines a workflow that does not take the command. */
export const sendWatched: Send = async ({ watchdog }, workflowId, _commandId, send) => {
  try {
    return await send();
  } catch (e) {
    if (mayBeStalled(e)) await watchdog.suspect(workflowId);
    throw e;
  }
};

/** The same, unless the store already has the command's result. */
export const sendOnce: Send = async (store, workflowId, commandId, send) =>
  (await store.appliedCommands.has(workflowId, commandId))
    ? undefined
    : sendWatched(store, workflowId, commandId, send);
