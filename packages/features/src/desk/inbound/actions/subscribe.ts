import type { Customer, RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import {
  type ContactRows,
  type KnownContact,
  sameAddress,
} from '@perennial/domain/platform/notice/subscribers';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

type Choice = { contact: KnownContact; subscribed: boolean; reason: string };

/**
 * Records a contact's own choice in every entry with their address.
 * @throws DomainError `register.conflict` if a row has changed since it was read.
 */
export const setSubscription = async (
  { registers }: Store,
  vendor: Scope,
  { customer, site, people }: ContactRows,
  { contact, subscribed, reason }: Choice,
): Promise<void> => {
  const id = contact.register === 'people' ? contact.id : 'contact';
  const scope: Scope = { ...vendor, actor: { id, kind: 'customer', role: 'customer', name: contact.name } };
  const save = <N extends RegisterName>(register: N, old: RegisterRow<N>, row: RegisterRow<N>) =>
    registers.import(scope, register, [row], { reason, basedOn: new Map([[old.id, old]]) });
  const isOwn = ({ email }: { email?: string | undefined }): boolean => sameAddress(email, contact.email);
  const changed = (contacts: Customer['contacts']) =>
    contacts.map((one) => (isOwn(one) ? { ...one, subscribed } : one));
  if (customer?.contacts.some(isOwn))
    await save('customers', customer, { ...customer, contacts: changed(customer.contacts) });
  if (site?.contacts?.some(isOwn)) await save('sites', site, { ...site, contacts: changed(site.contacts) });
  for (const person of people)
    if (isOwn(person.contacts)) await save('people', person, { ...person, subscribed });
};
