/** Finds who sent a message, and the ticket that it continues. */
import { splitQuotes } from '@perennial/channels/email/quotes';
import { addressKey } from '@perennial/domain/desk/inbound/address';
import { type ButtonPress, buttonPressOf } from '@perennial/domain/desk/inbound/meaning';
import { ticketNumbersIn } from '@perennial/domain/desk/inbound/read-text';
import type { InboundMessage, Sender } from '@perennial/domain/desk/inbound/rules';
import { bareSubject, isReplySubject, ticketsMeantBy } from '@perennial/domain/desk/inbound/subject';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded, openStates } from '@perennial/domain/desk/ticket/rules';
import type { Known } from '@perennial/store/desk/inbound/senders';
import type { Store } from '../../../store.ts';
import { type InboundDeps, readerScope, vendorScope } from './deps.ts';

export type Thread = Known & {
  sender: Sender | undefined;
  /** The ticket that the message names, and those that it was merged into or continued in. The last is the current one. */
  tickets: TicketRecord[];
  /** The number that the message names first, whether or not the sender may see it. */
  named: string | undefined;
  /** A ticket whose mail it answers, but which its sender may not see. */
  foreign?: string | undefined;
  /** It answers a mail of ours that was about no ticket. */
  isOtherMail?: boolean;
  /** Set if a mail program wrote it at the press of a button. */
  press?: ButtonPress | undefined;
  /** Open tickets that it may belong to. */
  similar: string[];
};

const maxChain = 20;
export const maxNumbers = 3;

/** Of simultaneous replies to an ended ticket, only the first can open a ticket under this idempotency key. */
export const followUpKey = ({ no }: TicketRecord): string => `inbound/follow-up/${no}`;

const chainFrom = async (
  { store }: InboundDeps,
  message: InboundMessage,
  no: string,
): Promise<TicketRecord[]> => {
  const get = async (one: string) => (await store.tickets.get(vendorScope(message), one))?.record;
  const followUpOf = async (ended: TicketRecord): Promise<TicketRecord | undefined> => {
    // The key also finds one that is archived, but it expires.
    const scope = { ...vendorScope(message), customer: ended.customer };
    const opened = await store.tickets.findRequest(scope, followUpKey(ended));
    return opened ? get(opened.no) : store.tickets.followUpOf(ended);
  };
  const chain: TicketRecord[] = [];
  let record = await get(no);
  // On a second attempt, the follow-up that this message opened is not one to add it to.
  while (record && record.inbound !== message.id && chain.length < maxChain) {
    chain.push(record);
    if (!isEnded(record.state) || record.refiledAs) break;
    record = await (record.merged ? get(record.merged.into) : followUpOf(record));
  }
  return chain;
};

/** A refiled ticket's replacement comes first. It has a chain of its own, because other people may see it. */
const chainsFrom = async (
  deps: InboundDeps,
  message: InboundMessage,
  no: string,
): Promise<TicketRecord[][]> => {
  const chain = await chainFrom(deps, message, no);
  const replacement = chain.at(-1)?.refiledAs;
  return replacement ? [...(await chainsFrom(deps, message, replacement)), chain] : [chain];
};

const sendersOf = async (
  { store }: InboundDeps,
  { tenant, channel, from, adoption }: InboundMessage,
): Promise<Known> => {
  const given = adoption?.sender ?? (from.identity && { name: from.name ?? from.address, ...from.identity });
  if (given && channel !== 'email') return { senders: [given], isStaff: false };
  const known = await store.senders.find(tenant, channel, from.address);
  // Adopting a colleague's mail does not make it the customer's.
  if (given) return { ...known, senders: [given] };
  const isNew = known.senders.length === 0 && !known.isStaff && !known.isFormerStaff;
  return isNew && channel === 'email' && from.verified
    ? { ...known, senders: await store.senders.byDomain(tenant, from) }
    : known;
};

/** A ticket's requester and CC get its mail, so they may answer even if no register lists them. */
const participant = (
  { channel, from }: InboundMessage,
  { customer, requester, cc = [] }: TicketRecord,
): Sender | undefined => {
  if (channel !== 'email') return undefined;
  const email = addressKey(channel, from.address);
  if (requester.email?.toLowerCase() === email) return { customer, name: requester.name, email };
  return cc.includes(email) ? { customer, name: from.name ?? email, email } : undefined;
};

/** The ticket whose mail the message answers, by its reply token or its references. */
export const referencedBy = async (store: Store, message: InboundMessage): Promise<string | undefined> =>
  message.thread ?? (await store.inbound.ticketOf(message, message.references ?? []));

/** Tickets that the message may be about, the strongest evidence first. */
const candidates = async ({ store }: InboundDeps, message: InboundMessage): Promise<string[]> => {
  const intent = message.adoption?.intent ?? message.intent;
  if (intent?.kind === 'open' && message.triage?.reason === 'afterClosing' && message.ticket)
    return [message.ticket];
  if (intent) return 'ticket' in intent && intent.ticket ? [intent.ticket] : [];
  const { subject, text } = message;
  const referenced = await referencedBy(store, message);
  const named = subject === undefined ? ticketNumbersIn(text) : ticketsMeantBy(subject);
  return [...(referenced ? [referenced] : []), ...named.slice(0, maxNumbers)];
};

/** Some programs send a reply without references. It joins the sender's only open ticket with its subject. */
const bySubject = async (
  { store }: InboundDeps,
  message: InboundMessage,
  sender: Sender,
): Promise<Pick<Thread, 'tickets' | 'similar'>> => {
  const { id, subject = '' } = message;
  const numbers = ticketNumbersIn(subject);
  const isReply = isReplySubject(subject);
  if (!isReply && numbers.length === 0) return { tickets: [], similar: [] };
  const { items } = await store.tickets.list(readerScope(message, sender), { state: openStates, limit: 200 });
  const titled = items.filter(
    ({ title, inbound }) => isReply && inbound !== id && title === bareSubject(subject),
  );
  const own = titled.filter((ticket) => participant(message, ticket));
  if (own.length === 1) return { tickets: own, similar: [] };
  const similar = items.filter((ticket) => titled.includes(ticket) || numbers.includes(ticket.no));
  return { tickets: [], similar: similar.slice(0, maxNumbers).map(({ no }) => no) };
};

export const findThread = async (deps: InboundDeps, given: InboundMessage): Promise<Thread> => {
  const { store } = deps;
  const press = given.adoption ? undefined : buttonPressOf(given, splitQuotes(given.text).own);
  const message = press?.kind === 'recall' ? { ...given, subject: `Re: ${press.subject}` } : given;
  const known = await sendersOf(deps, message);
  const { senders, isStaff, isFormerStaff } = known;
  const numbers = await candidates(deps, message);
  const thread: Thread = {
    ...known,
    press,
    sender: senders.length === 1 ? senders[0] : undefined,
    tickets: [],
    named: numbers[0],
    foreign: message.thread,
    similar: [],
  };
  // An agent who adopts a message has chosen its customer.
  const takesPart = (ticket: TicketRecord): Sender | [] =>
    (!isStaff && !isFormerStaff && !message.adoption && participant(message, ticket)) || [];
  for (const no of numbers) {
    const chains = await chainsFrom(deps, message, no);
    for (const tickets of chains) {
      // The customer from whom a ticket was refiled cannot continue it.
      const sender = [...senders, ...tickets.flatMap(takesPart)].find(
        ({ customer }) => customer === tickets[0]?.customer && customer === chains[0]?.[0]?.customer,
      );
      const current = tickets.at(-1);
      const isReader =
        sender && current && (await store.tickets.get(readerScope(message, sender), current.no));
      if ((sender && (message.adoption || isReader)) || (isStaff && current))
        return { ...thread, foreign: undefined, sender, tickets };
      if (tickets.some(({ title }) => message.subject?.includes(title))) thread.foreign ??= no;
    }
  }
  if (!thread.sender || message.adoption || message.intent) return thread;
  return { ...thread, ...(await bySubject(deps, message, thread.sender)) };
};
