/** What refers to the person beyond doubt. A name alone never does, and neither does an address that others share. */
import { anonymous, contactFields, type Fields, isFields, rewrite } from './scrub.ts';
import type { Terms } from './terms.ts';

export type Subject = {
  person: string;
  /** Absent for the vendor's staff. */
  customer?: string;
  pseudonym: string;
  /** Every name and address that the person has had. */
  terms: Terms;
  /** The addresses that nobody else is registered with. */
  ownAddresses: Terms;
};

export const isOneOf = (terms: Terms, value: unknown): boolean =>
  typeof value === 'string' && terms.isOne(value);

/** The person's name together with their id, or with an address of their own. */
export const isReference = (value: Fields, { person, terms, ownAddresses }: Subject): boolean => {
  if (!isOneOf(terms, value.name)) return false;
  const id = value.person ?? value.id;
  if (id !== undefined) return id === person;
  // A namesake may have the same switchboard number, but not the same email.
  return (value.email ? ['email'] : contactFields).some((name) => isOneOf(ownAddresses, value[name]));
};

export const withoutReferences = (stored: unknown, subject: Subject): unknown =>
  rewrite(stored, (value, key) => {
    if (key === 'cc' && isOneOf(subject.ownAddresses, value)) return undefined;
    // A register's `row` is a customer or a site, even if it has the person's id and name.
    return key !== 'row' && isFields(value) && isReference(value, subject)
      ? anonymous(value, subject.pseudonym)
      : value;
  });
