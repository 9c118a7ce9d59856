import type { Sender } from '@perennial/domain/desk/inbound/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { findPerson } from './name-of.ts';

/** A customer's signed-in user or API key, as the sender of an inbound message. */
export const senderOf = async (store: Store, scope: Scope): Promise<Sender> => {
  const { customer, actor } = scope;
  if (customer === undefined)
    throw new DomainError('auth.forbidden', msg('auth.roleWithoutCustomer', { action: 'self-service.use' }));
  const person = await findPerson(store, scope, actor.id);
  if (!person) return { customer, name: actor.name ?? actor.id, ...scope.contacts, ...scope.siteContact };
  const { email, phone } = person.contacts;
  return { customer, name: person.name, person: person.id, ...(email && { email }), ...(phone && { phone }) };
};
