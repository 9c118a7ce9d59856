/** Finds the people who receive a notification. */

import { isReachable } from '@perennial/domain/notice/channel';
import { rolesAt } from '@perennial/domain/people/roles';
import type { Person } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketStaff } from '@perennial/domain/ticket/staff';
import { everyItem } from '../every-item.ts';
import type { PlatformStore } from '../ports.ts';
import type { Recipient } from './notify.ts';

type Registers = Pick<PlatformStore, 'registers'>;

const reachable = (person: Person): boolean => person.customer === undefined && isReachable(person);

/** The given people who can be reached. Falls back to all leads, so that somebody is notified. */
export const staffOrLeads = async (
  { registers }: Registers,
  scope: Scope,
  ids: readonly string[],
): Promise<Person[]> => {
  const people = (await everyItem((page) => registers.list(scope, 'people', page))).filter(reachable);
  const named = people.filter(({ id }) => ids.includes(id));
  return named.length > 0 ? named : people.filter(({ roles }) => roles.includes('lead'));
};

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
export const administrators = async (
  store: Pick<PlatformStore, 'registers' | 'identity'>,
  scope: Scope,
  now: number,
): Promise<Person[]> => {
  const grants = await store.identity.grants.list(scope);
  const ids = grants
    .filter((grant) => rolesAt([grant], [], now).includes('administrator'))
    .map(({ person }) => person);
  return staffOrLeads(store, scope, ids);
};

/** The customer's owners who can be reached. */
export const ownersOf = async ({ registers }: Registers, scope: Scope, customer: string): Promise<Person[]> =>
  (await everyItem((page) => registers.list(scope, 'people', page))).filter(
    (person) =>
      person.customer === customer && person.roles.includes('customer-owner') && isReachable(person),
  );

type WithContacts = { contacts?: readonly { email?: string | undefined }[] | undefined };

/** Who hears of changes: the contacts of the customer and of these sites, or the owners if none has an email address. */
export const changeRecipients = async (
  store: Registers,
  scope: Scope,
  customer: WithContacts & Pick<Recipient, 'id' | 'locale'>,
  sites: readonly (WithContacts | undefined)[],
): Promise<Recipient[]> => {
  const { id, locale } = customer;
  const contacts = [customer, ...sites].flatMap((one) => one?.contacts ?? []);
  const addresses = new Set(contacts.flatMap(({ email }) => email ?? []));
  if (addresses.size === 0) return ownersOf(store, scope, id);
  return [...addresses].map((email, i) => ({
    id: `contact-${i + 1}`,
    key: `${i}`,
    locale,
    contacts: { email },
  }));
};

/** Those who may record payments and decide credits: the leads, or the administrators if there is none. */
export const bookkeepers: typeof administrators = async (store, scope, now) => {
  const leads = await staffOrLeads(store, scope, []);
  return leads.length > 0 ? leads : administrators(store, scope, now);
};
