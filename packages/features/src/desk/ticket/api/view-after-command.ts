import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { IntakeDeps } from '../../../api-deps.ts';
import { approvalOf } from './views/pending-approval.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

export const viewAfterCommand = async (
  deps: IntakeDeps,
  scope: Scope,
  ticket: TicketRecord,
): Promise<ReturnType<typeof ticketView>> => {
  const [reader, approval] = await Promise.all([
    readerOf(deps, scope, [ticket]),
    approvalOf(deps.store, scope, ticket),
  ]);
  return ticketView(ticket, scope, { ...reader, approval }, deps.urls);
};
