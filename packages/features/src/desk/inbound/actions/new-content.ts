/** Separates what a message adds to its ticket from what it repeats. */

import { type Conversation, type Folded, foldQuotes } from '@perennial/channels/email/fold';
import { isKnownSubject } from '@perennial/channels/email/quote-header';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { bareSubject } from '@perennial/domain/desk/inbound/subject';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { typedIn } from '@perennial/domain/platform/search/ticket-text';
import { maskLinks } from '@perennial/domain/text/mask-links';
import { mailMessages } from '@perennial/messages/mail';
import { locales } from '@perennial/messages/translate';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { deliveriesOf } from '../../email/actions/trace.ts';
import { vendorScope } from './deps.ts';

/** `subject` is empty if the ticket has it already. */
export type NewContent = Folded & { subject: string };

type Sent = { subject: string; text: string };

const maxEvents = 5_000;

/** These are added to a mail as it is sent. */
const staffHints = (): string[] =>
  locales.flatMap((locale) => [
    `${mailMessages(locale)('email.replyIs.public')}\n${mailMessages(locale)('email.replyIs.copied')}`,
    mailMessages(locale)('email.replyIs.public'),
    mailMessages(locale)('email.replyIs.held'),
    mailMessages(locale)('email.replyIs.internal'),
  ]);

const conversationOf = async (
  store: Store,
  message: InboundMessage,
  tickets: readonly TicketRecord[],
  others: readonly Sent[],
): Promise<Conversation> => {
  const { tenant, from } = message;
  const ofAll = async <T>(read: (no: string) => Promise<T[]>): Promise<T[]> =>
    (await Promise.all(tickets.map(({ no }) => read(no)))).flat();
  const [vendor, events, sent, received] = await Promise.all([
    store.identity.vendors.get(tenant),
    ofAll((no) => everyItem((page) => store.tickets.timeline(vendorScope(message), no, page), maxEvents)),
    ofAll((no) => deliveriesOf(store, tenant, no)),
    ofAll((no) => store.inbound.mailsOf(tenant, no)),
  ]);
  const people = [
    vendor,
    from,
    ...tickets.map(({ requester }) => requester),
    ...received.map((mail) => mail.from),
    ...events.map(({ actor }) => actor),
  ];
  const mails = [...sent.map(({ payload }) => payload), ...others];
  const sentSubjects = new Set(mails.map(({ subject }) => subject));
  return {
    names: people.flatMap((one) => one?.name ?? []),
    subjects: [
      ...tickets.map(({ title }) => title),
      ...sentSubjects,
      ...received.flatMap(({ subject }) => subject ?? []),
    ],
    texts: [
      ...tickets.map(({ description }) => description),
      ...events.flatMap(({ data }) => typedIn(data)),
      // The HTML part starts with the vendor's name and the subject.
      ...mails.map(({ subject, text }) => `${vendor?.name ?? ''}\n${subject}\n\n${maskLinks(text)}`),
      ...staffHints(),
    ],
  };
};

/** `others` are mails of ours that it may quote, besides those about its tickets. */
export const newContentOf = async (
  store: Store,
  message: InboundMessage,
  tickets: readonly TicketRecord[],
  others: readonly Sent[] = [],
): Promise<NewContent> => {
  const { channel, subject = '', quoted, adoption } = message;
  const text = adoption?.text ?? message.text;
  if (channel !== 'email' || tickets.length + others.length === 0 || adoption?.text)
    return { text, added: text, subject: bareSubject(subject), ...(quoted && { quoted }) };
  // A reply may quote our mail about the ticket that this one replaces.
  const from = tickets[0]?.refiledFrom;
  const replaced = from === undefined ? undefined : await store.tickets.get(vendorScope(message), from);
  const conversation = await conversationOf(
    store,
    message,
    replaced ? [replaced.record, ...tickets] : tickets,
    others,
  );
  return {
    // Earlier releases folded a mail before they stored it.
    ...foldQuotes(quoted ? `${text}\n\n${quoted}` : text, conversation),
    subject: isKnownSubject(conversation, subject) ? '' : bareSubject(subject),
  };
};
