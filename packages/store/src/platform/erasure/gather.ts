/** By what a person is known, now and before: gathered while it still stands somewhere. */

import type { Person } from '@perennial/domain/customers/register/schema';
import { memberOf } from '@perennial/domain/input/salvage';
import { isOneOf, isReference } from '@perennial/domain/platform/erasure/identity';
import { erasedText, requesterId } from '@perennial/domain/platform/erasure/rules';
import { contactFields, type Fields } from '@perennial/domain/platform/erasure/scrub';
import { type Identifiers, termsOf, withAddresses } from '@perennial/domain/platform/erasure/terms';
import { listPeople } from '@perennial/domain/platform/people/list';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { type Entry, entriesNamed } from './entries.ts';
import { peopleRowsOf, type Read } from './find-person.ts';
import type { ErasureRow } from './row.ts';
import { textsOfStream } from './values.ts';

type Gathered = Pick<ErasureRow, 'streams' | 'ownAddresses' | 'tickets'> & { identifiers: Identifiers };

const fieldOf: Readonly<Record<string, keyof Identifiers>> = {
  name: 'names',
  email: 'emails',
  phone: 'phones',
  wecom: 'handles',
};

const unique = (texts: (string | undefined)[], person: string): string[] =>
  [...new Set(texts)].filter((text) => text !== undefined).filter((text) => text !== person);

const addressesOf = (contact: Fields): string[] =>
  [...contactFields, 'address'].map((field) => contact[field]).filter((one) => typeof one === 'string');

/**
 * Adds the addresses that appear beside the person's name and an address of theirs, such as the mobile number on a ticket.
 * They may be a colleague's too, so they only put texts on the review list.
 */
const withLinked = (known: Identifiers, own: Identifiers, entries: readonly Entry[]): Identifiers => {
  const terms = termsOf(own);
  const { linked = [], others = [] } = Object.groupBy(entries, ({ contact }) =>
    addressesOf(contact).some(terms.isOne) ? 'linked' : 'others',
  );
  const found = linked.flatMap(({ contact }) => addressesOf(contact));
  const knownTerms = termsOf(known);
  const fresh = found.filter((one) => !knownTerms.isOne(one));
  return fresh.length === 0
    ? known
    : withLinked(withAddresses(known, fresh), withAddresses(own, fresh), others);
};

/** Leaves out the addresses that another person has, or a contact of another name: a shared mailbox, a switchboard. */
export const unshared = async (
  rows: Collections,
  session: Session,
  { tenant, person }: Pick<ErasureRow, 'tenant' | 'person'>,
  identifiers: Identifiers,
): Promise<Identifiers> => {
  const terms = termsOf(identifiers);
  const found = await rows.registers
    .find({ tenant, register: { $in: ['people', 'customers', 'sites'] } }, { session })
    .toArray();
  const logins = await rows.logins.find({ tenant, person: { $ne: person } }, { session }).toArray();
  const contacts = found
    .filter(({ register, id }) => register !== 'people' || id !== person)
    .flatMap(({ row }) => memberOf(row, 'contacts'))
    .filter((contact) => !isOneOf(terms, memberOf(contact, 'name')));
  const shared = (field: string): string[] =>
    [...contacts, ...logins]
      .map((one) => memberOf(one, field))
      .filter((one) => isOneOf(terms, one))
      .map(String);
  const others = termsOf({
    names: [],
    emails: shared('email'),
    phones: shared('phone'),
    handles: shared('wecom'),
  });
  const own = (kind: keyof Identifiers): string[] => identifiers[kind].filter((one) => !others.isOne(one));
  return { names: [], emails: own('emails'), phones: own('phones'), handles: own('handles') };
};

export const gather = async (
  read: Read,
  { id: person, name, customer, contacts }: Person,
): Promise<Gathered> => {
  const { rows, session, tenant } = read;
  // Alone, because it may be the read that starts the transaction.
  const before = await textsOfStream(rows, session, tenant, `people/${person}`);
  const [logins, links, training, grants, sessions, passkeys] = await Promise.all([
    rows.logins.find({ tenant, person }, { session }).toArray(),
    rows.links.find({ tenant, person }, { session }).toArray(),
    rows.training.find({ tenant, person }, { session }).toArray(),
    rows.grants.find({ tenant, person }, { session }).toArray(),
    rows.sessions.find({ tenant, person }, { session }).toArray(),
    rows.passkeys.find({ tenant, person }, { session }).toArray(),
  ]);
  const earlier = (field: keyof Identifiers): string[] =>
    before.filter(({ key, text }) => fieldOf[key] === field && text !== erasedText).map(({ text }) => text);
  const emails = [contacts.email, ...logins.map((l) => l.email), ...links.map((l) => l.email)];
  const listed = (customer === undefined ? [] : await peopleRowsOf(read, customer))
    .flatMap(listPeople)
    .flatMap(({ id, entries }) => (id === person ? entries : []));
  const registered = withAddresses(
    {
      names: unique([name, ...earlier('names'), ...listed.map((entry) => entry.name)], person),
      emails: unique([...emails, ...earlier('emails')], person),
      phones: unique([contacts.phone, ...earlier('phones')], person),
      handles: unique([contacts.wecom, ...earlier('handles')], person),
    },
    listed.flatMap(addressesOf),
  );
  const ownAddresses = await unshared(rows, session, { tenant, person }, registered);
  const entries = await entriesNamed(read, registered.names, customer);
  const subject = { actorIds: [person], terms: termsOf(registered), ownAddresses: termsOf(ownAddresses) };
  const tickets = entries.flatMap(({ contact, ticket }) =>
    ticket && (isReference(contact, subject) || requesterId(ticket) === person) ? [ticket] : [],
  );
  return {
    identifiers: withLinked(registered, ownAddresses, entries),
    ownAddresses,
    tickets: [...new Set(tickets)],
    streams: [
      `people/${person}`,
      `access/${person}`,
      ...logins.map((l) => `login/${l._id}`),
      ...links.map((l) => `link/${l.id}`),
      ...training.map((t) => `training/${t.record.id}`),
      ...grants.map((g) => `grant/${g.grant.id}`),
      ...sessions.map((s) => `session/${s.id}`),
      ...passkeys.map((p) => `passkey/${p._id}`),
    ],
  };
};
