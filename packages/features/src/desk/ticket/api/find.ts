import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

/** @throws DomainError `notFound`, also for what belongs to somebody else. */
export const findTicket = async (
  { tickets }: Pick<Store, 'tickets'>,
  scope: Scope,
  no: string,
): Promise<{ record: TicketRecord; archived: boolean }> => {
  const found = await tickets.get(scope, no);
  if (!found) throw notFound(msg('ticket.notFound', { no }));
  return found;
};
