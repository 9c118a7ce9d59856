/** A reply repeats parts of the mail that it answers. This keeps them from readers for whom that mail was not meant. */
import { introducedQuoteLines } from '@perennial/channels/email/quotes';
import { isOwnMessageId } from '@perennial/channels/email/trace';
import { ticketNumbersIn } from '@perennial/domain/inbound/read-text';
import type { InboundMessage } from '@perennial/domain/inbound/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Store } from '../../store.ts';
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

/** The most lines from "On Monday, … wrote:" to the first quoted one. */
const introductionLines = 4;

/** A quote without `>` runs to the end. Below one that is marked with `>`, the sender's answer stays. */
const withoutQuotes = (text: string): string => {
  const lines = text.split('\n');
  const toTheEnd = introducedQuoteLines(lines);
  const marked = lines.map((line) => line.trimStart().startsWith('>'));
  const start = toTheEnd.findIndex((isQuoted, at) => isQuoted && !marked[at]);
  const isQuoted = marked.slice(start, start + introductionLines).includes(true) ? marked : toTheEnd;
  return lines
    .filter((_, at) => !isQuoted[at])
    .join('\n')
    .trim();
};

/**
 * Returns the message as its ticket may show it. It loses its quotes if it leaves the thread of the mail that it
 * answers, because that mail may have had an internal note. It also loses its subject and Cc if that mail may have been
 * about another customer, as a page, a report or the mail of a refiled ticket may.
 */
export const withoutForeignText = async (
  store: Store,
  message: InboundMessage,
  { sender, tickets }: Thread,
): Promise<InboundMessage> => {
  const { adoption, references = [] } = message;
  if (!sender || (!adoption && !tickets[0]?.refiledFrom)) return message;
  const quoted = await quotedTickets(store, message);
  const isForeign =
    quoted.length === 0
      ? adoption && references.some(isOwnMessageId)
      : quoted.some(({ customer, refiledAs }) => customer !== sender.customer || (adoption && refiledAs));
  const leavesThread = adoption && quoted.some(({ no }) => tickets.every((one) => one.no !== no));
  if (!isForeign && !leavesThread) return message;
  const { added } = await newContentOf(store, message, quoted);
  return { ...message, text: withoutQuotes(added), quoted: '', ...(isForeign && { subject: '', cc: [] }) };
};
