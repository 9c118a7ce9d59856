import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { type MessageAttachment, openingFiles } from '@perennial/domain/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Store } from '../../store.ts';

type Source = Pick<Store, 'attachments' | 'inbound'>;

/** A ticket of an earlier release has no names, but the message that opened it has them. */
export const fileNamesOf = async (
  store: Source,
  scope: Scope,
  { attachments, attachmentNames, inbound }: TicketRecord,
): Promise<Record<string, string>> => {
  if (attachmentNames || !inbound || attachments.length === 0) return attachmentNames ?? {};
  const message = await store.inbound.get(vendorOf(scope), inbound);
  return openingFiles(message?.attachments ?? []).attachmentNames ?? {};
};

/** The files that a ticket was opened with, under the names that they had then. */
export const filesOf = async (
  store: Source,
  scope: Scope,
  ticket: TicketRecord,
): Promise<MessageAttachment[]> => {
  const [files, names] = await Promise.all([
    store.attachments.describe(scope, [...new Set(ticket.attachments)]),
    fileNamesOf(store, scope, ticket),
  ]);
  return files.map(({ sha256, name, type, bytes }) => ({
    sha256,
    name: names[sha256] ?? name ?? sha256.slice(0, 12),
    type,
    bytes,
  }));
};
