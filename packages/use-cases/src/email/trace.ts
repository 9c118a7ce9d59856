/** Finds the ticket that a reply answers, and the delivery that a bounce reports. */
import type { Bounce } from '@perennial/channels/email/bounce';
import type { Mail } from '@perennial/channels/email/read';
import { idHash, idHashIn, ticketOfToken, tokenIn } from '@perennial/channels/email/trace';
import { ticketNumbersIn } from '@perennial/domain/inbound/read-text';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '@perennial/store/ports';

export type Tracing = { store: Pick<Store, 'deliveries'>; tenant: string; master: Uint8Array | undefined };

const byToken = ({ master, tenant }: Tracing, marks: readonly string[]): string | undefined =>
  master && marks.flatMap((mark) => ticketOfToken(master, tenant, tokenIn(mark) ?? '') ?? [])[0];

/** A mail without a token still refers to a hash of its ticket's number, and its text names that number. */
const byThreadRoot = ({ tenant }: Tracing, ids: readonly string[], text: string): string | undefined => {
  const hashes = ids.flatMap((id) => idHashIn(id) ?? []);
  return hashes.length === 0
    ? undefined
    : ticketNumbersIn(text).find((no) => hashes.includes(idHash(`${tenant}/${no}`)));
};

const wholeText = ({ subject, text, quoted = '' }: Mail): string => `${subject}\n${text}\n${quoted}`;

/** The mail that it answers counts before the address, which may be an old one from the sender's address book. */
export const threadOf = (tracing: Tracing, mail: Mail): string | undefined =>
  byToken(tracing, [...mail.references, ...mail.to, ...mail.cc, ...mail.deliveredTo]) ??
  byThreadRoot(tracing, mail.references, wholeText(mail));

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
  // The system has no role that may list deliveries.
  const scope: Scope = { tenant, actor: { ...systemActor, role: 'agent' }, requestId: 'bounce' };
  const deliveries = await everyItem((page) => store.deliveries.list(scope, { ...page, ticket }), 2_000);
  const hashes = returned.messageIds.map(idHashIn);
  const exact = deliveries.find(({ id }) => hashes.includes(idHash(id)));
  if (exact || returned.messageIds.length > 0) return exact?.id;
  // Some servers return no headers, only the subject and the recipient.
  return deliveries.find(({ state, address }) => state === 'sent' && address.toLowerCase() === recipient)?.id;
};
