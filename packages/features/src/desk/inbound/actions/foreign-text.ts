/** A reply repeats parts of the mail that it answers. This keeps them from readers for whom that mail was not meant. */

import { splitQuotes } from '@perennial/channels/email/quotes';
import { idHash, isOwnMessageId } from '@perennial/channels/email/trace';
import { letterText } from '@perennial/compose/letter';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { ticketNumbersIn } from '@perennial/domain/desk/inbound/read-text';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { bareSubject, isForwardSubject, isReplySubject } from '@perennial/domain/desk/inbound/subject';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Store } from '../../../store.ts';
import { vendorScope } from './deps.ts';
import { newContentOf } from './new-content.ts';
import { maxNumbers, referencedBy, type Thread } from './thread.ts';

/** The tickets whose title or text the message may repeat, whether or not its sender may see them. */
const quotedTickets = async (store: Store, message: InboundMessage): Promise<TicketRecord[]> => {
  const { ticket, subject = '' } = message;
  const answered = [ticket, await referencedBy(store, message)].filter((no) => no !== undefined);
  const numbers = new Set([...answered, ...ticketNumbersIn(subject).slice(0, maxNumbers)]);
  const found = await Promise.all([...numbers].map((no) => store.tickets.get(vendorScope(message), no)));
  return found
    .flatMap((one) => one?.record ?? [])
    .filter(({ no, title }) => answered.includes(no) || subject.includes(title));
};

const answeredWithinMs = 90 * dayMs;

/** Our recent mails to the customer that were about no ticket. */
const otherMailsTo = async (store: Store, { tenant, receivedAt }: InboundMessage, customer: string) =>
  (await store.deliveries.otherMails(tenant, customer, receivedAt - answeredWithinMs)).map(
    ({ payload, letter, locale }) => (letter ? letterText(locale, letter) : payload),
  );

/**
 * Whether it answers one of our mails that was about no ticket, such as an offer or a report. Some programs send a
 * reply without references, so the subject counts too.
 */
export const answersOtherMail = async (
  store: Store,
  message: InboundMessage,
  { sender, tickets }: Thread,
): Promise<boolean> => {
  const { tenant, thread, references = [], subject = '' } = message;
  if (!sender || thread !== undefined) return false;
  const ticketRoots = tickets.map(({ no }) => idHash(`${tenant}/${no}`));
  const own = references.filter(isOwnMessageId);
  if (own.length > 0) return !own.some((id) => ticketRoots.some((root) => id.startsWith(root)));
  // A further reply quotes what the first one did, although its references now lead to a ticket.
  if (tickets[0])
    return (
      references.length > 0 &&
      (await store.inbound.mailsOf(tenant, tickets[0].no)).some(
        ({ externalId, triage }) => triage?.reason === 'otherMail' && references.includes(externalId),
      )
    );
  if (!isReplySubject(subject) && !isForwardSubject(subject)) return false;
  return (await otherMailsTo(store, message, sender.customer)).some(
    (sent) => sent.subject === bareSubject(subject),
  );
};

/**
 * Returns the message as its ticket may show it. It loses its quotes if it leaves the thread of the mail that it
 * answers, because that mail may have had an internal note. It also loses its subject and Cc if that mail may have been
 * about another customer, as a page, a report or the mail of a refiled ticket may. `withheld` has the quoted
 * lines that we did not write, which may be the sender's.
 */
export const withoutForeignText = async (
  store: Store,
  message: InboundMessage,
  { sender, tickets, isOtherMail }: Thread,
): Promise<InboundMessage & { withheld?: string }> => {
  const { adoption } = message;
  // Until a message is on a ticket, only staff read it.
  if (!sender || !(adoption || tickets[0]?.refiledFrom || (isOtherMail && tickets.length > 0)))
    return message;
  const quoted = await quotedTickets(store, message);
  const staffOnly = await store.tickets.staffOnly(message.tenant);
  const isForeign =
    isOtherMail ||
    quoted.some(({ no, customer }) => customer !== sender.customer || (adoption && staffOnly.has(no)));
  const leavesThread = adoption && quoted.some(({ no }) => tickets.every((one) => one.no !== no));
  if (!isForeign && !leavesThread) return message;
  const sent = isOtherMail ? await otherMailsTo(store, message, sender.customer) : [];
  const { added } = await newContentOf(store, message, quoted, sent);
  const { own: text, quoted: withheld } = splitQuotes(added);
  return { ...message, text, withheld, quoted: '', ...(isForeign && { subject: '', cc: [] }) };
};
