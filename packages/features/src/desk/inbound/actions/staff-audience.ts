/** Decides whether a colleague's reply by mail is public. */
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { replyReaders, sameAddress } from '@perennial/domain/platform/notice/subscribers';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import type { Store } from '../../../store.ts';
import { vendorScope } from './deps.ts';

export type ReplyAudience = {
  visibility: 'public' | 'internal';
  /** Set for a note that seems meant for the customer. `others` are the recipients, if any, who made it a note. */
  unintended?: { others: string[] };
};

const salutation = /^(?:.{0,12}您好|尊敬的|dear\b)/i;

const greets = (text: string, name: string): boolean =>
  salutation.test(text) ||
  [',', '，', ':', '：', '你好'].some((end) => text.replace(/^(?:hi|hello) /i, '').startsWith(name + end));

export const audienceOf = async (
  store: Store,
  message: InboundMessage,
  ticket: TicketRecord,
): Promise<ReplyAudience> => {
  const { staffReply, cc = [], text } = message;
  const scope = vendorScope(message);
  const readers = cc.length === 0 ? [] : replyReaders(await contactRowsOf(store, scope, ticket), ticket);
  const others = cc.filter((address) => !readers.some(({ email }) => sameAddress(email, address)));
  const copiesCustomer = others.length < cc.length;
  if (staffReply !== 'public') {
    const isForCustomer = copiesCustomer || greets(text.trim(), ticket.requester.name);
    return { visibility: 'internal', ...(isForCustomer && { unintended: { others: [] } }) };
  }
  // Colleagues read the ticket too, but a mail to them alone is a discussion.
  const staff =
    copiesCustomer && others.length > 0 ? [...(await store.registers.ticketStaff(scope)).values()] : [];
  const unexpected = others.filter(
    (address) => !staff.some(({ contacts }) => sameAddress(contacts.email, address)),
  );
  return unexpected.length === 0
    ? { visibility: 'public' }
    : { visibility: 'internal', unintended: { others: unexpected } };
};
