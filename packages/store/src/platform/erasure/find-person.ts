/** Finds whom an erasure is about. Contacts and requesters have no row in the register of people until it begins. */

import { type Person, personRow, registers } from '@perennial/domain/customers/register/schema';
import { pseudonymPrefix, requesterId } from '@perennial/domain/platform/erasure/rules';
import { withRows } from '@perennial/domain/platform/people/edit-list';
import { identityOf, listPeople, type PeopleRows } from '@perennial/domain/platform/people/list';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { registerKey } from '../../customers/register/references.ts';

export type Read = { rows: Collections; session: Session; tenant: string };

export type Found = { person: Person; isRegistered: boolean };

export const peopleRowsOf = async (
  { rows, session, tenant }: Read,
  customer?: string,
): Promise<PeopleRows[]> => {
  const filter = {
    tenant,
    register: { $in: ['customers', 'sites', 'people'] },
    ...(customer && { customer }),
  };
  const found = await rows.registers.find(filter, { session }).sort({ id: 1 }).toArray();
  return [...Map.groupBy(found, (one) => one.customer).values()].flatMap((own) => {
    const { customers = [], sites = [], people = [] } = Object.groupBy(own, ({ register }) => register);
    return customers.map(({ row }) => ({
      customer: registers.customers.parse(row),
      sites: sites.map((one) => registers.sites.parse(one.row)),
      people: people.map((one) => personRow.parse(one.row)),
    }));
  });
};

const findKnown = async ({ rows, session, tenant }: Read, id: string): Promise<Found | undefined> => {
  const stored = await rows.registers.findOne({ _id: registerKey(tenant, 'people', id) }, { session });
  if (stored) return { person: personRow.parse(stored.row), isRegistered: true };
  // A contact's id changes with their name or address, so the request remembers them.
  const asked = await rows.erasures.findOne({ _id: tenantKey(tenant, id) }, { session });
  return asked?.unregistered && { person: asked.unregistered, isRegistered: false };
};

const findContact = async (read: Read, id: string, customer?: string): Promise<Found | undefined> => {
  for (const own of await peopleRowsOf(read, customer)) {
    const listed = listPeople(own).filter((one) => one.id === id);
    const person = withRows(own, listed).people.find((one) => one.id === id);
    if (person) return { person, isRegistered: false };
  }
  return undefined;
};

/** A requester whom the customer lists is that person. Any other gets an id from the ticket's number. */
const findRequester = async (read: Read, no: string): Promise<Found | undefined> => {
  const { rows, session, tenant } = read;
  const known = await findKnown(read, requesterId(no));
  if (known) return known;
  const filter = { _id: tenantKey(tenant, no) };
  const ticket =
    (await rows.tickets.findOne(filter, { session })) ?? (await rows.archive.findOne(filter, { session }));
  if (!ticket?.record.requester.name) return undefined;
  const { customer, requester } = ticket.record;
  const { name, ...contacts } = requester;
  if (name.startsWith(pseudonymPrefix)) {
    const erased = await rows.registers.findOne(
      { tenant, 'register': 'people', 'row.name': name },
      { session },
    );
    return erased ? findKnown(read, erased.id) : undefined;
  }
  const listed = (await peopleRowsOf(read, customer))
    .flatMap(listPeople)
    .find((one) => (one.email || one.phone) && identityOf(one) === identityOf(requester));
  if (listed) return (await findKnown(read, listed.id)) ?? findContact(read, listed.id, customer);
  // A ticket's addresses are not held to the register's rules.
  const person = personRow.parse({ id: requesterId(no), name: name.slice(0, 100), customer });
  return { person: { ...person, name, contacts }, isRegistered: false };
};

/** `id` is a person's, a contact's in their customer's list of people, or the number of a ticket for its requester. */
export const findPerson = async (read: Read, id: string): Promise<Found | undefined> => {
  const known = await findKnown(read, id);
  if (known) return known;
  const number = /^(?:requester-)?t-(\d+)$/i.exec(id)?.[1];
  return number ? findRequester(read, `T-${number}`) : findContact(read, id);
};
