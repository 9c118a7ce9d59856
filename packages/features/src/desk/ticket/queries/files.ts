import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

/** The files that a ticket was opened with, under the names that they had then. */
export const filesOf = async (
  store: Pick<Store, 'attachments'>,
  scope: Scope,
  ticket: TicketRecord,
): Promise<MessageAttachment[]> => {
  const files = await store.attachments.describe(scope, [...new Set(ticket.attachments)]);
  return files.map(({ sha256, name, type, bytes }) => ({
    sha256,
    name: ticket.attachmentNames?.[sha256] ?? name ?? sha256.slice(0, 12),
    type,
    bytes,
  }));
};
