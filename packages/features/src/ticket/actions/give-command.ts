import { DomainError } from '@perennial/domain/errors';
import { identityOf } from '@perennial/domain/flow/identity/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { AnyEnvelope } from '@perennial/domain/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { msg } from '@perennial/messages/message';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import type { UseCaseDeps } from '../../deps.ts';
import { onceStarted } from './once-started.ts';

const isArchived = (e: unknown): boolean => e instanceof DomainError && e.code === 'ticket.archived';

/** Sends a command to the ticket's workflow, and returns the ticket as stored afterwards. */
export const giveCommand = (
  deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'>,
  ticket: TicketRecord,
  envelope: AnyEnvelope,
): Promise<TicketRecord> => {
  const { tenant, no } = ticket;
  const workflowId = ticketWorkflowId(tenant, no);
  const read = () => deps.store.tickets.get({ tenant, actor: systemActor, requestId: workflowId }, no);
  const isOpen = async (): Promise<boolean> => (await read())?.archived === false;
  return onceStarted(deps, { workflowId, what: 'ticket', isGone: isArchived, isOpen }, async () => {
    await deps.command(workflowId, { ...envelope, target: identityOf(ticket) }, ticket);
    const found = await read();
    if (!found) throw new DomainError('internal', msg('ticket.notStored', { workflowId }));
    return found.record;
  });
};
