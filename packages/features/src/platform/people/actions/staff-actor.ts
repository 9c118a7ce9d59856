import { rolesAt } from '@perennial/domain/platform/people/roles';
import { type Actor, isCustomerRole, type Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';

/** A member of staff with the roles that they hold now. Undefined if they have none. */
export const staffActor = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  id: string,
): Promise<Actor | undefined> => {
  const [grants, training] = await Promise.all([
    store.identity.grants.ofPerson(scope, id),
    store.identity.training.list(scope, id),
  ]);
  const roles = rolesAt(grants, training, now()).filter((role) => !isCustomerRole(role));
  const [role] = roles;
  return role && { id, kind: 'person', role, roles };
};
