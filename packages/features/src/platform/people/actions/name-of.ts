import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

/** The register of people is the staff's: of it a customer's users may name their own colleagues, and themselves. */
export const findPerson = async (store: Store, scope: Scope, id: string) => {
  const { customer, ...wide } = scope;
  const person = await store.registers.get(wide, 'people', id);
  const isOwn = customer === undefined || person?.customer === customer || id === scope.actor.id;
  return isOwn ? person : undefined;
};

/** As signatures print it: from the people register, or what the login says. */
export const nameOf = async (store: Store, scope: Scope, id: string): Promise<string> => {
  const person = await findPerson(store, scope, id);
  return person?.name ?? (scope.actor.id === id ? (scope.actor.name ?? id) : id);
};

/** The caller, as an approval names its author. */
export const authorOf = async (store: Store, scope: Scope): Promise<{ id: string; name: string }> => ({
  id: scope.actor.id,
  name: await nameOf(store, scope, scope.actor.id),
});
