/** Text reaches only its readers. */
import { feesIn, markersIn } from '../markers.ts';
import {
  type Marker,
  type Person,
  type Ticket,
  ticketIn,
  type World,
  withSuccessors,
} from '../world/model.ts';

/** `where` names the route or the kind of mail, and `source` the particular one. */
export type Reading = {
  where: string;
  source: string;
  text: string;
  /** Of a mail or a webhook's call. Epoch ms. */
  sentAt?: number;
  /** The customer by whom a list or an export is filtered. */
  filter?: string | undefined;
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

/** The tickets that have the text now. A mail may have been sent before its ticket was refiled. */
const ticketsWith = ({ tickets }: Marker, { sentAt }: Reading): Ticket[] =>
  tickets.flatMap(withSuccessors).filter(({ refiledAt }) => sentAt !== undefined || refiledAt === undefined);

const isAbout = (customer: string, marker: Marker, reading: Reading): boolean =>
  marker.tickets.length === 0
    ? (marker.customers?.includes(customer) ?? true)
    : ticketsWith(marker, reading).some((ticket) => ticket.customer === customer);

const isOfOtherSite = ({ sites }: Person, marker: Marker, reading: Reading): boolean => {
  const about = [
    ...ticketsWith(marker, reading).flatMap((ticket) => [...ticket.sites]),
    marker.site ?? [],
  ].flat();
  return sites !== undefined && about.length > 0 && !about.some((site) => sites.includes(site));
};

/** Who the reader is, if they must not see the text. */
const trespasserOf = (marker: Marker, reader: Person, reading: Reading): string | undefined => {
  const { text, sentAt, filter } = reading;
  const isMail = sentAt !== undefined;
  if (reader.vendor !== marker.author.vendor) return 'another vendor';
  if (isMail && wasAway(reader, marker, sentAt) && !isNamedElsewhere(marker, reader, reading))
    return 'somebody who has left';
  if (reader.customer === undefined)
    return filter && !isAbout(filter, marker, reading) ? 'staff who filter by another customer' : undefined;
  if (marker.isInternal) return 'a customer';

  const tickets = ticketsWith(marker, reading);
  if (tickets.some(({ addresses }) => addresses.has(reader.email))) return undefined;
  if (!isAbout(reader.customer, marker, reading)) return 'another customer';
  if (marker.isForOwner && !reader.isOwner) return 'somebody who may not see the fee';
  if (isOfOtherSite(reader, marker, reading)) return 'a contact of another site';
  if (reader.isRepresentative && tickets.some(({ isForCompany }) => isForCompany)) return undefined;
  const isTicketMail = isMail && tickets.length > 0 && text.includes('/hooks/ticket/');
  return isTicketMail && !reader.hasSubscribed ? 'a colleague who has not subscribed' : undefined;
};

export const checkReaders = (world: World, reader: Person, reading: Reading): void => {
  for (const word of [...markersIn(reading.text), ...feesIn(reading.text)]) {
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
