/** Merges a workbook's contacts into the customer's, and adds its owners to the register of people. */

import {
  type Customer,
  type Person,
  personRow,
  type Site,
} from '@perennial/domain/customers/register/schema';
import { msg } from '@perennial/messages/message';
import { sha256 } from '@perennial/store/core/hash';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import type { Contact, CustomerOrigin } from '../records.ts';
import { bothAre, isSame, pairUp } from './compare.ts';
import { type CustomerEntry, mergeFields, type Planning } from './planning.ts';
import { siteNamesIn } from './read.ts';
import type { ContactEntry } from './read-contacts.ts';

const ownerRole = 'customer-owner';

/** Enough to tell one customer's people apart, and too short to recover a phone number from. */
const shortHash = (text: string): string => sha256(text.toLowerCase()).slice(0, 6);

export const hashed = ({ name, email, phone, subscribed }: Contact): Contact => ({
  name: shortHash(name),
  email: email && shortHash(email),
  phone: phone && shortHash(phone),
  ...(subscribed !== undefined && { subscribed }),
});

const samePerson: ((a: Contact, b: Contact) => boolean)[] = [
  (a, b) => a.name === b.name && a.email === b.email && a.phone === b.phone,
  (a, b) => a.name === b.name && (bothAre(a.email, b.email) || bothAre(a.phone, b.phone)),
  (a, b) => bothAre(a.email, b.email),
  (a, b) => a.name === b.name,
  (a, b) => a.email === b.email && bothAre(a.phone, b.phone),
];

const withBases = <Base extends Contact>(entries: ContactEntry[], bases: Base[]): Map<ContactEntry, Base> =>
  pairUp(
    entries,
    bases,
    samePerson.map(
      (test) =>
        ({ contact }, base) =>
          test(hashed(contact), base),
    ),
  );

const mergeContact = (
  planning: Planning,
  { contact, cell }: ContactEntry,
  base: Contact | undefined,
  current: Contact,
) => {
  const file = hashed(contact);
  const merged = mergeFields<Contact>(
    planning,
    { base: base ?? {}, file, current: hashed(current) },
    () => cell,
  );
  const taken = Object.entries(contact).filter(([field]) => field in merged.taken);
  return { contact: { ...current, ...Object.fromEntries(taken) }, base: { name: file.name, ...merged.base } };
};

export const planContacts = (
  planning: Planning,
  listed: ContactEntry[],
  stored: Contact[],
  origin: Pick<CustomerOrigin, 'contacts'>,
): Contact[] => {
  const bases = withBases(listed, origin.contacts ?? []);
  const currents = pairUp(
    listed,
    stored,
    samePerson.map((test) => (one, current) => test(bases.get(one) ?? hashed(one.contact), hashed(current))),
  );
  const contacts = [...stored];
  for (const one of listed) {
    const [base, current] = [bases.get(one), currents.get(one)];
    // It was removed or erased since the last import.
    if (base && !current) continue;
    const merged = mergeContact(planning, one, base, current ?? one.contact);
    contacts[current ? stored.indexOf(current) : contacts.length] = merged.contact;
    if (base) Object.assign(base, merged.base);
    else origin.contacts = [...(origin.contacts ?? []), merged.base];
  }
  return contacts;
};

const sitesOf = ({ rows }: ContactEntry): string[] => rows.flatMap(siteNamesIn).map(nameKey);

/**
 * Whether the workbook names a contact only beside some of the customer's sites. They then read only those, unless
 * the customer lists them already.
 */
export const isOfSites = (
  one: ContactEntry,
  entry: CustomerEntry,
  stored: Contact[],
  sites: Site[],
): boolean => {
  const all = [
    ...entry.rows.flatMap(siteNamesIn),
    ...sites.flatMap(({ name, contacts }) => (contacts?.length ? name : [])),
  ];
  const isListed = stored.some((contact) =>
    samePerson.some((test) => test(hashed(one.contact), hashed(contact))),
  );
  const isAtSite = sites.some(({ contacts }) =>
    contacts?.some(({ email }) => bothAre(email?.toLowerCase(), one.contact.email)),
  );
  return (
    !one.isOwner &&
    !isListed &&
    one.rows.every((row) => siteNamesIn(row).length > 0) &&
    (isAtSite || all.some((name) => !sitesOf(one).includes(nameKey(name))))
  );
};

export const planSiteContacts = (
  planning: Planning,
  listed: ContactEntry[],
  sites: Map<string, Site>,
  origin: CustomerOrigin,
): void => {
  for (const [key, site] of sites) {
    const own = listed.filter((one) => sitesOf(one).includes(key));
    if (own.length === 0) continue;
    const bases = origin.siteContacts?.find(({ id }) => id === site.id) ?? { id: site.id };
    const row = { ...site, contacts: planContacts(planning, own, site.contacts ?? [], bases) };
    origin.siteContacts = [...new Set([...(origin.siteContacts ?? []), bases])];
    const change = planning.changes.sites.find((one) => one.row.id === site.id);
    if (change) change.row = row;
    else if (!isSame(site, row)) planning.changes.sites.push({ row, old: site });
  }
};

const isOwner = ({ roles, deactivatedAt }: Person): boolean => roles.includes(ownerRole) && !deactivatedAt;

/** Returns the customer's owners after the import. The role in the register gives no rights; those come with the release. */
export const planOwners = (
  planning: Planning,
  entry: CustomerEntry,
  customer: Customer,
  origin: CustomerOrigin,
): Person[] => {
  const { note, changes, timeZone } = planning;
  const stored = planning.people.get(customer.id) ?? [];
  const people = new Map(stored.map((one) => [one.id, one]));
  const staff = planning.people.get(undefined) ?? [];
  // A bare 负责人 is often the vendor's own account manager.
  const named = entry.contacts.filter(
    ({ isOwner, isListed, contact }) =>
      isOwner && (isListed || contact.email || !staff.some(({ name }) => name === contact.name)),
  );
  const bases = withBases(named.length > 0 ? named : entry.contacts, origin.owners ?? []);

  const replaced =
    named.length === 0 ? [] : (origin.owners ?? []).filter((base) => ![...bases.values()].includes(base));
  for (const person of stored.filter((one) => isOwner(one) && replaced.some(({ id }) => id === one.id)))
    if (customer.notificationsHeld) {
      people.set(person.id, { ...person, roles: person.roles.filter((role) => role !== ownerRole) });
      origin.owners = origin.owners?.filter(({ id }) => id !== person.id);
    } else note(entry.cell, msg('workbook.ownerStays', { name: person.name }), 'kept');

  for (const one of new Set([...named, ...bases.keys()])) {
    const base = bases.get(one);
    const old = stored.find(({ id, contacts }) =>
      base ? id === base.id : bothAre(contacts.email?.toLowerCase(), one.contact.email),
    );
    if ((base && !old) || old?.deactivatedAt) continue;
    // The subscription belongs to the owner's entry among the contacts.
    const { subscribed: _, ...contact } = one.contact;
    const merged = mergeContact(
      planning,
      { ...one, contact },
      base,
      old ? { name: old.name, ...old.contacts } : contact,
    );
    const { name, ...contacts } = merged.contact;
    const id = old?.id ?? planning.newId.person(`${customer.id} owner`);
    const roles = base ? old?.roles : [...new Set([...(old?.roles ?? []), ownerRole])];
    people.set(
      id,
      personRow.parse({
        id,
        customer: customer.id,
        locale: customer.locale,
        timeZone,
        ...old,
        name,
        contacts,
        roles,
      }),
    );
    if (base) Object.assign(base, merged.base);
    else origin.owners = [...(origin.owners ?? []), { ...merged.base, id }];
  }
  for (const row of people.values()) {
    const old = stored.find(({ id }) => id === row.id);
    if (!isSame(old, row)) changes.people.push({ row, old });
  }
  const owners = [...people.values()].filter(isOwner);
  if (!owners.some(({ contacts }) => contacts.email)) note(entry.cell, msg('workbook.noOwner'));
  for (const owner of owners) planning.owners.push({ owner, customer, cell: entry.cell });
  return owners;
};
