import type { ContactRows } from '@perennial/domain/platform/notice/subscribers';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '../../every-item.ts';
import type { PlatformStore } from '../../open.ts';
import { ownersOf } from './recipients.ts';

export const contactRowsOf = async (
  { registers, identity }: Pick<PlatformStore, 'registers' | 'identity'>,
  scope: Scope,
  ticket: { customer: string; site: string },
): Promise<ContactRows> => {
  const [customer, site, people] = await Promise.all([
    registers.get(scope, 'customers', ticket.customer),
    registers.get(scope, 'sites', ticket.site),
    everyItem((page) => registers.list(scope, 'people', { ...page, where: { customer: ticket.customer } })),
  ]);
  const needsDefault = customer?.contacts.some(({ subscribed }) => subscribed === undefined) ?? false;
  const subscribeContacts = needsDefault && (await identity.vendors.settings(scope.tenant)).subscribeContacts;
  const needsOwners = people.some(({ roles }) => roles.includes('customer-owner'));
  const owners = needsOwners ? await ownersOf({ registers }, scope, ticket.customer) : [];
  return { customer, site, people, owners: owners.map(({ id }) => id), subscribeContacts };
};
