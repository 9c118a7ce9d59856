import type { Person } from '@perennial/domain/customers/register/schema';
import type { Actor, Scope } from '@perennial/domain/scope/rules';
import type { IntakeDeps } from '../../../api-deps.ts';
import { staffActor } from '../../../platform/people/actions/staff-actor.ts';

/**
 * The member of staff behind a WeCom user id, with the roles that they hold now. Undefined if they are deactivated or
 * have no role, and if several people have that id. WeCom ignores the case of ids.
 */
export const memberOf = async (
  { store, now }: Pick<IntakeDeps, 'store' | 'now'>,
  scope: Scope,
  userId: string,
): Promise<{ person: Person; actor: Actor } | undefined> => {
  const ids = await store.wecomCallbacks.peopleWith(scope.tenant, userId);
  const people = await store.registers.getMany(scope, 'people', ids);
  const [person, other] = [...people.values()].filter(
    ({ customer, deactivatedAt }) => customer === undefined && deactivatedAt === undefined,
  );
  if (!person || other) return undefined;
  const actor = await staffActor({ store, now }, scope, person.id);
  return actor && { person, actor };
};
