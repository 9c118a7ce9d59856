/** The roles that a person holds now. The register's copy of them does not change when a grant expires. */

import { roleCode } from '../../customers/register/roles.ts';
import type { Person } from '../../customers/register/schema.ts';
import { mayCommand } from '../access/rules.ts';
import { isPending, type RoleGrant } from './roles.ts';

export type CurrentPerson = Person & {
  /** False once deactivated, and for staff whose every grant has ended. */
  isActive: boolean;
};

export const isWorkingRole = (role: string): boolean => mayCommand.updates.some((one) => one === role);

/** A role that is only listed in the register counts until it is first granted: people without an account have no grants. */
export const asCurrentPerson = (person: Person, grants: readonly RoleGrant[], now: number): CurrentPerson => {
  // A grant ends no later than the training that it requires.
  const held = grants.filter((grant) => isPending(grant, now) && grant.from <= now).map(({ role }) => role);
  const hasLostAccess = person.customer === undefined && grants.length > 0 && held.length === 0;
  if (person.deactivatedAt !== undefined || hasLostAccess) return { ...person, roles: [], isActive: false };
  const granted = grants.map(({ role }): string => role);
  // A new vendor's administrator is its lead only in the register.
  const worksByGrant = granted.some(isWorkingRole) && !held.includes('administrator');
  const listed = person.roles
    .map(roleCode)
    .filter((role) => !granted.includes(role) && !(worksByGrant && isWorkingRole(role)));
  return { ...person, roles: [...new Set([...listed, ...held])], isActive: true };
};
