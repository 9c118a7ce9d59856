import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError } from '@perennial/domain/errors';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import { systemActor, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import type { UseCaseDeps } from '../../../deps.ts';
import { onceStarted } from '../../../platform/flow/once-started.ts';

const isArchived = (e: unknown): boolean => e instanceof DomainError && e.code === 'ticket.archived';

/** A handover moves only the open tickets, so one that is reopened later goes to its group. */
const withoutLeaver = async (
  { store }: Pick<UseCaseDeps, 'store'>,
  { tenant, assignee }: TicketRecord,
  envelope: AnyEnvelope,
): Promise<AnyEnvelope> => {
  if (envelope.name !== 'reopen' || assignee === undefined) return envelope;
  const person = await store.registers.get(
    vendorOf({ tenant, requestId: envelope.requestId }),
    'people',
    assignee,
  );
  return person?.deactivatedAt ? { ...envelope, body: { ...envelope.body, unassign: true } } : envelope;
};

/** Sends a command to the ticket's workflow, and returns the ticket as stored afterwards. */
export const giveCommand = async (
  deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'>,
  ticket: TicketRecord,
  given: AnyEnvelope,
  isNewCommand = false,
): Promise<TicketRecord> => {
  const { tenant, no } = ticket;
  const envelope = await withoutLeaver(deps, ticket, given);
  const workflowId = ticketWorkflowId(tenant, no);
  const read = () => deps.store.tickets.get({ tenant, actor: systemActor, requestId: workflowId }, no);
  const isOpen = async (): Promise<boolean> => (await read())?.archived === false;
  return onceStarted(deps, { workflowId, what: 'ticket', isGone: isArchived, isOpen }, async () => {
    const command = { ...envelope, target: identityOf(ticket) };
    const written = await deps.command(workflowId, command, { ...ticket, isNewCommand });
    if (written?.record) return written.record;
    const found = await read();
    if (!found) throw new DomainError('internal', msg('ticket.notStored', { workflowId }));
    return found.record;
  });
};
