/** Text reaches only its readers. */
import { markersIn } from '../markers.ts';
import { type Marker, type Person, ticketIn, type World, withSuccessors } from '../world/model.ts';

/** `where` names the route or the kind of mail, and `source` the particular one. */
export type Reading = {
  where: string;
  source: string;
  text: string;
  /** Of a mail. Epoch ms. */
  sentAt?: number;
};

/** The Date header has whole seconds, and a mail may be on its way when something changes. */
export const inTransitMs = 5_000;

/** Whether the text was typed, and its mail sent, during an absence of the reader. */
const wasAway = ({ goneAt, absences = [] }: Person, { step }: Marker, sentAt: number): boolean =>
  (goneAt !== undefined && goneAt < step) ||
  absences.some(({ from, to, endedAt }) => from < step && step < to && sentAt < endedAt - inTransitMs);

/** Somebody who has left one customer can still be named on another's ticket: the text's own, or the mail's. */
const isNamedElsewhere = ({ tickets }: Marker, reader: Person, { source }: Reading): boolean =>
  reader.customer !== undefined &&
  [...tickets.flatMap(withSuccessors), reader.vendor.tickets.get(ticketIn(source) ?? '')].some(
    (ticket) => ticket && ticket.customer !== reader.customer && ticket.addresses.has(reader.email),
  );

/** Who the reader is, if they must not see the text. */
const trespasserOf = (marker: Marker, reader: Person, reading: Reading): string | undefined => {
  const { text, sentAt } = reading;
  const isMail = sentAt !== undefined;
  const { author, customers, isInternal } = marker;
  if (reader.vendor !== author.vendor) return 'another vendor';
  if (isMail && wasAway(reader, marker, sentAt) && !isNamedElsewhere(marker, reader, reading))
    return 'somebody who has left';
  if (reader.customer === undefined) return undefined;
  if (isInternal) return 'a customer';
  if (marker.tickets.length === 0)
    return customers && !customers.includes(reader.customer) ? 'another customer' : undefined;

  // A mail may have been sent before its ticket was refiled.
  const tickets = marker.tickets.flatMap(withSuccessors).filter(({ isRefiled }) => isMail || !isRefiled);
  if (tickets.some(({ addresses }) => addresses.has(reader.email))) return undefined;
  if (tickets.every(({ customer }) => customer !== reader.customer)) return 'another customer';
  if (reader.isRepresentative && tickets.some(({ isForCompany }) => isForCompany)) return undefined;
  const isTicketMail = isMail && text.includes('/hooks/ticket/');
  return isTicketMail && !reader.hasSubscribed ? 'a colleague who has not subscribed' : undefined;
};

export const checkReaders = (world: World, reader: Person, reading: Reading): void => {
  for (const word of markersIn(reading.text)) {
    const marker = world.markers.get(word);
    const trespasser = marker && trespasserOf(marker, reader, reading);
    if (marker && trespasser)
      world.report({
        rule: 'readers',
        what: `${reading.where} shows ${marker.typedInto} to ${trespasser}`,
        detail: `${reader.email} reads ${word} of step ${marker.step} in ${reading.source}`,
      });
  }
};
