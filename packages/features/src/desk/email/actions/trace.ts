/** Finds the ticket that a reply answers, and the delivery that a bounce reports. */
import type { Bounce } from '@perennial/channels/email/bounce';
import type { Mail } from '@perennial/channels/email/read';
import { idHash, idHashIn, type StaffGrant, ticketOfToken, tokenIn } from '@perennial/channels/email/trace';
import { ticketNumbersIn } from '@perennial/domain/desk/inbound/read-text';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { isForwardSubject } from '@perennial/domain/desk/inbound/subject';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import { type MasterKey, ticketByAnyKey } from '@perennial/store/platform/master-key/ring';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { Store } from '../../../store.ts';

export type Tracing = { store: Pick<Store, 'deliveries'>; tenant: string; master: MasterKey | undefined };

const byToken = (
  { master, tenant }: Tracing,
  marks: readonly string[],
  staff?: StaffGrant,
): string | undefined =>
  master &&
  marks.flatMap(
    (mark) =>
      ticketByAnyKey(master, tenant, (key) => ticketOfToken(key, tenant, tokenIn(mark) ?? '', staff)) ?? [],
  )[0];

/** A mail without a token still refers to a hash of its ticket's number, and its text names that number. */
const byThreadRoot = ({ tenant }: Tracing, ids: readonly string[], text: string): string | undefined => {
  const hashes = ids.flatMap((id) => idHashIn(id) ?? []);
  return hashes.length === 0
    ? undefined
    : ticketNumbersIn(text).find((no) => hashes.includes(idHash(`${tenant}/${no}`)));
};

const wholeText = ({ subject, text }: Mail): string => `${subject}\n${text}`;

const marksOf = ({ references, to, cc, deliveredTo }: Mail): string[] => [
  ...references,
  ...to,
  ...cc,
  ...deliveredTo,
];

/** The mail that it answers counts before the address, which may be an old one from the sender's address book. */
export const threadOf = (tracing: Tracing, mail: Mail): string | undefined =>
  byToken(tracing, marksOf(mail)) ?? byThreadRoot(tracing, mail.references, wholeText(mail));

export const maxCopies = 50;

/** If no recipient is known as the mailbox, the first is taken for an alias of it. */
const otherRecipients = ({ from, to, cc, deliveredTo }: Mail, own: readonly string[]): string[] => {
  const all = [...new Set([...to, ...cc])].filter((address) => address !== from.address);
  const others = all.filter((address) => ![...own, ...deliveredTo].includes(address) && !tokenIn(address));
  return others.length < all.length ? others : others.slice(1);
};

/**
 * Reads the sender's personal token. The mail can be public only if it directly answers a notification that allows that:
 * a discussion among colleagues carries the token along.
 */
export const staffReplyOf = (
  tracing: Tracing,
  mail: Mail,
  own: readonly string[],
): Pick<InboundDraft, 'thread' | 'staffReply' | 'cc'> => {
  const { from, references, to, subject } = mail;
  const granted = (visibility: StaffGrant['visibility'], marks: string[]): string | undefined =>
    byToken(tracing, marks, { address: from.address, visibility });
  const internal = granted('internal', marksOf(mail));
  const thread = internal ?? granted('public', marksOf(mail));
  if (!thread || !mail.oneAuthor) return {};
  const isDirect =
    granted('public', [...references.slice(0, 1), ...to]) === thread && !isForwardSubject(subject);
  const others = otherRecipients(mail, own);
  const mayBePublic = !internal && isDirect && others.length <= maxCopies;
  return { thread, staffReply: mayBePublic ? 'public' : 'internal', cc: others.slice(0, maxCopies) };
};

/** The latest notifications about a ticket. */
export const deliveriesOf = (
  store: Tracing['store'],
  tenant: string,
  ticket: string,
): Promise<Delivery[]> => {
  // The system has no role that may list deliveries.
  const scope: Scope = { tenant, actor: { ...systemActor, role: 'agent' }, requestId: 'inbound' };
  return everyItem((page) => store.deliveries.list(scope, { ...page, ticket }), 2_000);
};

export const bouncedDelivery = async (
  tracing: Tracing,
  mail: Mail,
  { returned, recipient }: Bounce,
): Promise<string | undefined> => {
  if (returned.delivery) return returned.delivery;
  const { store, tenant } = tracing;
  const named = byToken(tracing, returned.messageIds);
  const [ticket] = named ? [named] : ticketNumbersIn(`${returned.subject}\n${wholeText(mail)}`);
  if (ticket === undefined) return undefined;
  const deliveries = await deliveriesOf(store, tenant, ticket);
  const hashes = returned.messageIds.map(idHashIn);
  const exact = deliveries.find(({ id }) => hashes.includes(idHash(id)));
  if (exact || returned.messageIds.length > 0) return exact?.id;
  // Some servers return no headers, only the subject and the recipient.
  return deliveries.find(({ state, address }) => state === 'sent' && address.toLowerCase() === recipient)?.id;
};
