/** A customer's one list of people, derived from its users, its contacts and its sites' contacts. */

import type { Customer, Person, Site } from '../../customers/register/schema.ts';
import { textHash } from '../hash/text.ts';
import { hasLeft } from '../notice/subscribers.ts';

export type Contact = Customer['contacts'][number];

export type PeopleRows = { customer: Customer; sites: Site[]; people: Person[] };

/** `subscribed` is their choice for all tickets of the customer. */
export type ListedPerson = Contact & {
  /** For somebody without a row in the register of people, the id that the row would get. */
  id: string;
  /** Among the customer's contacts, who receive reports and change notices. */
  isContact: boolean;
  /** The sites whose contact they are. */
  sites: string[];
  row?: Person;
  /** The entries of the customer and its sites that list them. */
  entries: Contact[];
};

/** Namesakes differ in their address, and those who share a mailbox in their name. */
export const identityOf = ({ name, email, phone }: Contact): string =>
  JSON.stringify([name, email?.toLowerCase() ?? phone]);

export const contactId = (customer: string, contact: Contact, attempt = 0): string =>
  `p-${textHash(`${customer}/${attempt}/${identityOf(contact)}`).slice(0, 12)}`;

export const unusedPersonId = ({ customer, people }: PeopleRows, contact: Contact): string => {
  for (let attempt = 0; ; attempt += 1) {
    const id = contactId(customer.id, contact, attempt);
    if (!people.some((one) => one.id === id)) return id;
  }
};

export const listPeople = (rows: PeopleRows): ListedPerson[] => {
  const { active = [], left = [] } = Object.groupBy(rows.people, (one) =>
    one.deactivatedAt ? 'left' : 'active',
  );
  const ended = { people: left.filter(({ contacts }) => hasLeft(rows, contacts.email)) };
  const listed = active.map((row): ListedPerson => {
    const { id, name, subscribed, contacts } = row;
    return {
      id,
      name,
      email: contacts.email,
      phone: contacts.phone,
      subscribed,
      isContact: false,
      sites: [],
      row,
      entries: [],
    };
  });
  const known = new Map(listed.map((one) => [identityOf(one), one]));
  // A user's address is personal, whatever name a contact entry gives it.
  const users = new Map(
    listed.filter(({ row }) => row?.roles.length).map((one) => [one.email?.toLowerCase(), one]),
  );
  const add = (contact: Contact, site?: string): void => {
    const { name, email, phone } = contact;
    if (hasLeft(ended, email)) return;
    let person = known.get(identityOf(contact)) ?? users.get(email?.toLowerCase() ?? '');
    if (!person) {
      person = { id: unusedPersonId(rows, contact), name, email, isContact: false, sites: [], entries: [] };
      known.set(identityOf(contact), person);
      listed.push(person);
    }
    person.entries.push(contact);
    person.phone ??= phone;
    if (site !== undefined) person.sites.push(site);
    else {
      person.isContact = true;
      person.subscribed ||= contact.subscribed ?? person.subscribed;
    }
  };
  for (const contact of rows.customer.contacts) add(contact);
  for (const { id, contacts = [] } of rows.sites) for (const contact of contacts) add(contact, id);
  return listed;
};
