/** Chooses the recipients of every feature's notifications, by the roles that people hold now. */

import type { Person } from '@perennial/domain/customers/register/schema';
import type { TicketStaff } from '@perennial/domain/desk/ticket/staff';
import { mayCall, type Procedure } from '@perennial/domain/platform/access/rules';
import { isReachable } from '@perennial/domain/platform/notice/channel';
import { hasLeft } from '@perennial/domain/platform/notice/subscribers';
import { roles as accessRoles, type Scope } from '@perennial/domain/scope/rules';
import type { PeopleFilter } from '../../customers/register/port.ts';
import type { RegisterRepository } from '../../customers/register/repository.ts';
import type { PlatformStore } from '../../open.ts';
import type { Recipient } from './notify.ts';

type Registers = Pick<PlatformStore, 'registers'>;

export type PeopleSource = { registers: Pick<RegisterRepository, 'people'> };

export type ChosenPerson = Person & Pick<Recipient, 'requiredRoles'>;

/** Those who are `named`, and the holders of `roles`. Without either, everybody. */
type Wanted = Pick<PeopleFilter, 'of'> & {
  named?: readonly (string | undefined)[];
  roles?: readonly string[];
  /** Leaves out those whose roles lack it. */
  permission?: Procedure;
};

/** Somebody without a role that gives access, such as a manager who only reads mail, is not refused anything. */
const lacks = ({ roles: held }: Person, permission: Procedure): boolean =>
  accessRoles.some((role) => held.includes(role)) && !mayCall[permission].some((role) => held.includes(role));

/** Returns active people only. Somebody who is chosen for a role must still hold it when the message is sent. */
export const findRecipients = async (
  { registers }: PeopleSource,
  scope: Scope,
  { of, named, roles, permission }: Wanted,
): Promise<ChosenPerson[]> => {
  const ids = roles ? undefined : named?.filter((id) => id !== undefined);
  return (await registers.people(scope, { of, ids })).flatMap(({ isActive, ...person }) => {
    if (!isActive || (permission && lacks(person, permission))) return [];
    if (!roles || named?.includes(person.id)) return person;
    return roles.some((role) => person.roles.includes(role)) ? { ...person, requiredRoles: roles } : [];
  });
};

/** The first choice that reaches somebody. If none does, its people are returned, so that `notify` reports the message. */
const firstReachableStaff = async (
  store: PeopleSource,
  scope: Scope,
  choices: Wanted[],
): Promise<ChosenPerson[]> => {
  let unreachable: ChosenPerson[] = [];
  for (const wanted of choices) {
    const people = await findRecipients(store, scope, { ...wanted, of: [null] });
    if (people.some(isReachable)) return people.filter(isReachable);
    if (unreachable.length === 0) unreachable = people;
  }
  return unreachable;
};

/**
 * The given members of staff, or else the leads. `permission` opens the record that the message is about. Those who read
 * tickets may read the records of all services.
 */
export const staffOrLeads = (
  store: PeopleSource,
  scope: Scope,
  ids: readonly string[],
  permission: Procedure = 'ticket.read',
): Promise<ChosenPerson[]> =>
  firstReachableStaff(store, scope, [{ named: ids, permission }, { roles: ['lead'] }]);

/** For what customers write: the assignee while they can work on tickets, or else the leads, or else all who can. */
export const assigneeOrLeads = async (
  { registers }: Registers,
  scope: Scope,
  assignee?: string,
): Promise<TicketStaff[]> => {
  const staff = [...(await registers.ticketStaff(scope)).values()].filter(isReachable);
  const workers = staff.filter(({ canWork }) => canWork);
  const leads = staff.filter(({ roles }) => roles.includes('lead'));
  return [workers.filter(({ id }) => id === assignee), leads].find((some) => some.length > 0) ?? workers;
};

export const accountManagers = async (
  { registers }: Registers,
  scope: Scope,
  sites: readonly string[],
): Promise<string[]> => {
  const found = await Promise.all(sites.map((id) => registers.get(scope, 'sites', id)));
  return [...new Set(found.flatMap((site) => site?.accountManager ?? []))];
};

/** The administrators who can be reached; the leads if there is none. */
export const administrators = (store: PeopleSource, scope: Scope): Promise<ChosenPerson[]> =>
  firstReachableStaff(store, scope, [{ roles: ['administrator'] }, { roles: ['lead'] }]);

/** The customer's owners who can be reached. */
export const ownersOf = async (
  store: PeopleSource,
  scope: Scope,
  customer: string,
): Promise<ChosenPerson[]> =>
  (await findRecipients(store, scope, { of: [customer], roles: ['customer-owner'] })).filter(isReachable);

type WithContacts = { contacts?: readonly { email?: string | undefined }[] | undefined };

/** Who hears of changes: the contacts of the customer and of these sites, or the owners if none has an email address. */
export const changeRecipients = async (
  store: PeopleSource,
  scope: Scope,
  customer: WithContacts & Pick<Recipient, 'id' | 'locale'>,
  sites: readonly (WithContacts | undefined)[],
): Promise<Recipient[]> => {
  const { id, locale } = customer;
  const contacts = [customer, ...sites].flatMap((one) => one?.contacts ?? []);
  const people = await store.registers.people(scope, { of: [id] });
  const addresses = new Set(
    contacts.flatMap(({ email }) => (email && !hasLeft({ people }, email) ? email : [])),
  );
  if (addresses.size === 0) return ownersOf(store, scope, id);
  return [...addresses].map((email, i) => ({
    id: `contact-${i + 1}`,
    key: `${i}`,
    locale,
    contacts: { email },
  }));
};

/** Who may work at a site: the customer's people and the recipients of the site's change notices, each address once. */
export const siteUsers = async (
  store: PeopleSource,
  scope: Scope,
  customer: WithContacts & Pick<Recipient, 'id' | 'locale'>,
  site: WithContacts,
): Promise<Recipient[]> => {
  const contacts = await changeRecipients(store, scope, customer, [site]);
  const people = await findRecipients(store, scope, { of: [customer.id] });
  // A person replaces a contact with the same address, because only people have their own language.
  const all: Recipient[] = [...contacts, ...people];
  return [...new Map(all.map((one) => [one.contacts.email?.toLowerCase() ?? one.id, one])).values()];
};

/** Those who may record payments and decide credits: bookkeepers and leads, or the administrators if there is none. */
export const bookkeepers = (store: PeopleSource, scope: Scope): Promise<ChosenPerson[]> =>
  firstReachableStaff(store, scope, [{ roles: ['lead', 'bookkeeper'] }, { roles: ['administrator'] }]);
