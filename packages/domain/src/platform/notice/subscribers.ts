/** Which of a customer's people are mailed about a ticket, besides its requester and CC. */

import type { Customer, Person, Site } from '../../customers/register/schema.ts';
import { sourceOf } from '../../desk/ticket/context/rules.ts';
import type { TicketRecord } from '../../desk/ticket/record/rules.ts';

/** The rows that list the people of a ticket's customer. */
export type ContactRows = {
  customer: Customer | undefined;
  site: Site | undefined;
  people: Person[];
  /** The ids of its current owners. */
  owners?: readonly string[];
  /** The vendor's default for the contacts of `customer`. */
  subscribeContacts: boolean;
};

export type KnownContact = Customer['contacts'][number] & {
  id: string;
  register: 'customers' | 'sites' | 'people';
};

export const sameAddress = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && a.toLowerCase() === b?.toLowerCase();

/** Whether the address belongs to a deactivated person, and to no active one. */
export const hasLeft = ({ people }: Pick<ContactRows, 'people'>, address: string | undefined): boolean => {
  const own = people.filter(({ contacts }) => sameAddress(address, contacts.email));
  return own.length > 0 && own.every(({ deactivatedAt }) => deactivatedAt);
};

/** One address may have several entries. Deactivating a person also ends the entries that list their address. */
export const knownContacts = ({ customer, site, people }: ContactRows): KnownContact[] => {
  const { active = [], left = [] } = Object.groupBy(people, (one) => (one.deactivatedAt ? 'left' : 'active'));
  const ended = left.filter(({ contacts }) => hasLeft({ people }, contacts.email));
  const listed = [
    ...(customer?.contacts ?? []).map(
      (one, i): KnownContact => ({ ...one, id: `contact-${i}`, register: 'customers' }),
    ),
    ...(site?.contacts ?? []).map(
      (one, i): KnownContact => ({ ...one, id: `site-contact-${i}`, register: 'sites' }),
    ),
  ];
  return [
    ...listed.filter(({ email }) => !ended.some(({ contacts }) => sameAddress(email, contacts.email))),
    ...active.map(
      ({ id, name, subscribed, contacts: { email, phone } }): KnownContact => ({
        id,
        name,
        email,
        phone,
        subscribed,
        register: 'people',
      }),
    ),
  ];
};

export const subscribersIn = (rows: ContactRows): KnownContact[] =>
  knownContacts(rows).filter(
    ({ subscribed, register }) => subscribed ?? (register === 'customers' && rows.subscribeContacts),
  );

/** A site that is only a default gives its people no access. */
const rowsFor = (rows: ContactRows, ticket: TicketRecord): ContactRows =>
  sourceOf(ticket, 'site') === 'unknown' ? { ...rows, site: undefined } : rows;

/**
 * Whether this email address may read the ticket now: as its requester, in CC, or as one of the customer's people.
 * Read `ticket` with its customer's scope, which excludes one that was refiled to another customer.
 */
export const isTicketReader = (rows: ContactRows, ticket: TicketRecord, address: string): boolean => {
  const listed = knownContacts(rowsFor(rows, ticket)).map(({ email }) => email);
  const all = [ticket.requester.email, ...(ticket.cc ?? []), ...listed];
  return !hasLeft(rows, address) && all.some((one) => sameAddress(one, address));
};

const maxRepresentatives = 20;

/** Who reads a notice that is addressed to the company, if nobody has subscribed. */
const representatives = (
  known: KnownContact[],
  { owners = [] }: ContactRows,
  { type }: TicketRecord,
): KnownContact[] => {
  const { customers = [], sites = [], people = [] } = Object.groupBy(known, ({ register }) => register);
  // A customer who lists no contacts has not asked for alerts.
  if (customers.length === 0 && type === 'alert') return [];
  const undecided = (customers.length > 0 ? customers : sites).filter(
    ({ subscribed }) => subscribed === undefined,
  );
  return undecided.length > 0
    ? undecided.slice(0, maxRepresentatives)
    : people.filter(({ id }) => owners.includes(id));
};

/** `mailsRequester` is false if the contract sends this event to the contacts alone. */
export const contactsToNotify = (
  listed: ContactRows,
  ticket: TicketRecord,
  mailsRequester = true,
): KnownContact[] => {
  const { requester, cc = [], replyTo } = ticket;
  const rows = rowsFor(listed, ticket);
  const subscribers = subscribersIn(rows);
  if (mailsRequester && requester.email) return subscribers;
  const known = knownContacts(rows).filter(({ email }) => email);
  // A user who opened their own ticket is known by their account. A name alone identifies nobody.
  const author = known.filter(
    ({ id, name }) => mailsRequester && id === ticket.openedBy && name === requester.name,
  );
  const chosen = [...author, ...subscribers];
  const isForCompany = !mailsRequester || ticket.type === 'alert' || ticket.run !== undefined;
  const reachesSomebody = chosen.some(({ email }) => email) || (mailsRequester && (cc.length > 0 || replyTo));
  return isForCompany && !reachesSomebody ? [...chosen, ...representatives(known, rows, ticket)] : chosen;
};

export type Reader = { name: string; email?: string | undefined };

/** Everybody at the customer who gets a public reply, each once. */
export const replyReaders = (rows: ContactRows, ticket: TicketRecord): Reader[] => {
  const { requester, replyTo, cc = [] } = ticket;
  const all: Reader[] = [
    ...(requester.email || replyTo ? [requester] : []),
    ...contactsToNotify(rows, ticket).filter(({ email }) => email),
    ...cc.map((email) => ({ name: email, email })),
  ].filter(({ email }) => !hasLeft(rows, email));
  return [...Map.groupBy(all, ({ email }) => email?.toLowerCase()).values()].flatMap((same) =>
    same.slice(0, 1),
  );
};
