/** Ends a ticket that the system opened, once its cause is gone. */

import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { CommandName } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { envelopeOf } from './envelope.ts';
import { giveCommand } from './give-command.ts';

/** Whether a command was refused because the ticket has ended. */
export const isOver = (e: unknown): boolean =>
  e instanceof DomainError && (e.code === 'ticket.archived' || e.code === 'ticket.illegalTransition');

/** Does nothing if the ticket has ended meanwhile. The command's `id` makes a repeat harmless. */
export const giveSystemCommand = async <N extends CommandName>(
  deps: UseCaseDeps,
  { actor, requestId }: Scope,
  ticket: TicketRecord,
  id: string,
  name: N,
  body: CommandBodies[N],
): Promise<void> => {
  try {
    await giveCommand(deps, ticket, envelopeOf(name, { id, actor, receivedAt: deps.now(), requestId }, body));
  } catch (e) {
    if (!isOver(e)) throw e;
  }
};

/** Cancels a new ticket. If work on it has begun, only notifies the assignee, who decides what to do. */
export const endSystemTicket = async (
  deps: UseCaseDeps,
  scope: Scope,
  ticket: string,
  { id, reason }: { id: string; reason: string },
): Promise<void> => {
  const found = await deps.store.tickets.get(scope, ticket);
  if (!found || found.archived) return;
  const { record } = found;
  if (record.state === 'new') await giveSystemCommand(deps, scope, record, id, 'cancel', { reason });
  else await giveSystemCommand(deps, scope, record, id, 'alert-ended', { endedAt: deps.now() });
};
