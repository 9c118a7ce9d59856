/** Turns an edit of a customer's list of people into the register rows that store it. Unchanged rows keep their identity. */

import { roleCode } from '../../customers/register/roles.ts';
import { type Person, personRow } from '../../customers/register/schema.ts';
import { hasLeft, sameAddress } from '../notice/subscribers.ts';
import { type Contact, type ListedPerson, listPeople, type PeopleRows, unusedPersonId } from './list.ts';

export type PeopleChange = PeopleRows & { deactivate?: string };

/** An absent field stays, and null clears it. */
export type PersonEdit = {
  name?: string;
  email?: string | null;
  phone?: string | null;
  subscribed?: boolean;
  isContact?: boolean;
  isOwner?: boolean;
};

const addressesOf = (old: Pick<Contact, 'email' | 'phone'>, edit: PersonEdit = {}) => {
  const { email = old.email, phone = old.phone } = edit;
  return { ...(email && { email }), ...(phone && { phone }) };
};

export const editedContact = (old: Contact, edit: PersonEdit): Contact => {
  const { name = old.name, subscribed = old.subscribed } = edit;
  return { name, ...addressesOf(old, edit), ...(subscribed !== undefined && { subscribed }) };
};

const editedRow = (row: Person, edit: PersonEdit): Person => {
  const { name = row.name, subscribed, isOwner } = edit;
  const others = row.roles.filter((role) => roleCode(role) !== 'customer-owner');
  const roles = isOwner ? [...others, 'customer-owner'] : others;
  const { wecom } = row.contacts;
  const contacts = { ...addressesOf(row.contacts, edit), ...(wecom && { wecom }) };
  return {
    ...row,
    name,
    contacts,
    ...(isOwner !== undefined && { roles }),
    ...(subscribed !== undefined && { subscribed }),
  };
};

/** Gives these people a row in the register of people, which records such as training refer to. */
export const withRows = (rows: PeopleRows, listed: readonly ListedPerson[]): PeopleRows => {
  const { id: customer, locale } = rows.customer;
  const added = listed
    .filter(({ row }) => !row)
    .map((one) =>
      personRow.parse({
        id: one.id,
        name: one.name,
        customer,
        locale,
        timeZone: rows.sites[0]?.timeZone,
        contacts: addressesOf(one),
      }),
    );
  return { ...rows, people: [...rows.people, ...added] };
};

const replaceEntries = <Row extends { contacts?: Contact[] | undefined }>(
  row: Row,
  { entries }: ListedPerson,
  replace: (entry: Contact) => Contact[],
): Row =>
  row.contacts?.some((one) => entries.includes(one))
    ? { ...row, contacts: row.contacts.flatMap((one) => (entries.includes(one) ? replace(one) : one)) }
    : row;

export const editPerson = (rows: PeopleRows, person: ListedPerson, edit: PersonEdit): PeopleChange => {
  const { isContact = person.isContact, subscribed = person.subscribed } = edit;
  // Only an active row brings back the address of somebody who was removed.
  const isBack = hasLeft(rows, addressesOf(person, edit).email);
  const needsRow =
    isBack || edit.isOwner || (!isContact && (person.sites.length === 0 || subscribed === true));
  const { people } = needsRow ? withRows(rows, [person]) : rows;
  // A site's entry subscribes to that site alone.
  const atSite = { ...edit, subscribed: edit.subscribed === false ? false : undefined };
  return {
    customer:
      isContact && !person.isContact
        ? { ...rows.customer, contacts: [...rows.customer.contacts, editedContact(person, edit)] }
        : replaceEntries(rows.customer, person, (entry) => (isContact ? [editedContact(entry, edit)] : [])),
    sites: rows.sites.map((site) => replaceEntries(site, person, (entry) => [editedContact(entry, atSite)])),
    people: people.map((row) => (row.id === person.id ? editedRow(row, { ...edit, subscribed }) : row)),
  };
};

export const addPerson = (
  rows: PeopleRows,
  { isContact, isOwner, ...contact }: Contact & Pick<PersonEdit, 'isContact' | 'isOwner'>,
): PeopleChange =>
  editPerson(
    rows,
    { ...contact, id: unusedPersonId(rows, contact), isContact: false, sites: [], entries: [] },
    { isContact, isOwner },
  );

/** A deactivated row ends the mail and links of their own tickets too, so one is made unless a colleague shares the address. */
export const removePerson = (rows: PeopleRows, person: ListedPerson): PeopleChange => {
  const sharing = listPeople(rows).filter(
    ({ id, email }) => id !== person.id && sameAddress(email, person.email),
  );
  const isDeactivated = person.row !== undefined || (person.email !== undefined && sharing.length === 0);
  return {
    customer: replaceEntries(rows.customer, person, () => []),
    sites: rows.sites.map((site) => replaceEntries(site, person, () => [])),
    // An active row keeps a shared address in use.
    people: withRows(rows, isDeactivated ? [person, ...sharing] : []).people,
    ...(isDeactivated && { deactivate: person.id }),
  };
};
