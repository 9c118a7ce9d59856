/** What refers to the person beyond doubt. A name alone never does, and neither does an address that others share. */

import { unknownAuthor } from '../../desk/ticket-import/export.ts';
import type { EventActor } from '../audit/rules.ts';
import { formerPseudonymOf, pseudonyms } from './rules.ts';
import { anonymous, contactFields, type Fields, isFields, rewrite } from './scrub.ts';
import type { Terms } from './terms.ts';

export type Subject = {
  person: string;
  /** The ids that the person has acted under: their own, and those of sign-ins by mailed code. */
  actorIds: readonly string[];
  /** Absent for the vendor's staff. */
  customer?: string;
  pseudonym: string;
  /** Every name and address that the person has had. */
  terms: Terms;
  /** The addresses that nobody else is registered with. */
  ownAddresses: Terms;
  /** The tickets that they requested, or wrote to from an address of their own. */
  tickets: ReadonlySet<string>;
};

export const isOneOf = (terms: Terms, value: unknown): boolean =>
  typeof value === 'string' && terms.isOne(value);

/** The person's name together with their id, or with an address of their own. */
export const isReference = (
  value: Fields,
  { actorIds, terms, ownAddresses }: Pick<Subject, 'actorIds' | 'terms' | 'ownAddresses'>,
): boolean => {
  if (!isOneOf(terms, value.name)) return false;
  const id = value.person ?? value.id;
  if (id !== undefined) return actorIds.some((one) => one === id);
  // A namesake may have the same switchboard number, but not the same email.
  return (value.email ? ['email'] : contactFields).some((name) => isOneOf(ownAddresses, value[name]));
};

/** Whether the person caused this event of the ticket. A contact's mail has no id in it, only the sender's name. */
export const isActor = ({ id, kind, name }: EventActor, ticket: string, subject: Subject): boolean => {
  const { actorIds, tickets, terms, pseudonym } = subject;
  const isUnidentified = kind === 'customer' && (id === 'contact' || id === unknownAuthor);
  return isUnidentified
    ? tickets.has(ticket) && (name === pseudonym || isOneOf(terms, name))
    : actorIds.includes(id);
};

const renamed = (text: string, { person, pseudonym }: Subject): string =>
  text.replaceAll(pseudonyms, (found) => (found === formerPseudonymOf(person) ? pseudonym : found));

export const withoutReferences = (stored: unknown, subject: Subject): unknown =>
  rewrite(stored, (value, key) => {
    if (key === 'cc' && isOneOf(subject.ownAddresses, value)) return undefined;
    if (typeof value === 'string') return renamed(value, subject);
    // A register's `row` is a customer or a site, even if it has the person's id and name.
    return key !== 'row' && isFields(value) && isReference(value, subject)
      ? anonymous(value, subject.pseudonym)
      : value;
  });
