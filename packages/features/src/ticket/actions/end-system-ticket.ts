/** Ends a ticket that the system opened, once its cause is gone. */
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../deps.ts';
import { envelopeOf } from './envelope.ts';
import { giveCommand } from './give-command.ts';

export type Gone = {
  /** The command id, which makes a repeat harmless. */
  id: string;
  reason: string;
  /** Posts this update and leaves the ticket open. */
  update?: string;
};

/** Whether a command was refused because the ticket has ended. */
export const isOver = (e: unknown): boolean =>
  e instanceof DomainError && (e.code === 'ticket.archived' || e.code === 'ticket.illegalTransition');

/** Cancels a new ticket. If work on it has begun, only notifies the assignee, who decides what to do. */
export const endSystemTicket = async (
  deps: UseCaseDeps,
  scope: Scope,
  ticket: string,
  { id, reason, update }: Gone,
): Promise<void> => {
  const found = await deps.store.tickets.get(scope, ticket);
  if (!found || found.archived) return;
  const { actor, requestId } = scope;
  const at = deps.now();
  const head = { id, actor, receivedAt: at, requestId };
  const ending =
    found.record.state === 'new'
      ? envelopeOf('cancel', head, { reason })
      : envelopeOf('alert-ended', head, { endedAt: at });
  const command =
    update === undefined ? ending : envelopeOf('updates', head, { text: update, visibility: 'public' });
  try {
    await giveCommand(deps, found.record, command);
  } catch (e) {
    // The ticket was closed in the meantime.
    if (!isOver(e)) throw e;
  }
};
