/** The one test of who can work on tickets. Assignment, rotas, paging, the inbox and mail all use it. */

import type { Person } from '../../customers/register/schema.ts';
import { mayCall } from '../../platform/access/rules.ts';
import { asCurrentPerson, isWorkingRole } from '../../platform/people/current.ts';
import { isPending, type RoleGrant } from '../../platform/people/roles.ts';

/** Somebody who may be notified of tickets. */
export type TicketStaff = Person & {
  /** Can be assigned, be on call and be paged. */
  canWork: boolean;
  /** Has been granted a working role, so that a mail can act in their name. */
  canReplyByMail: boolean;
};

const reads = (role: string): boolean => mayCall['ticket.read'].some((one) => one === role);

/** Undefined for a customer's person, and for one who is deactivated or has lost every role that reads tickets. */
export const asTicketStaff = (
  person: Person,
  grants: readonly RoleGrant[],
  now: number,
): TicketStaff | undefined => {
  if (person.customer !== undefined || person.deactivatedAt !== undefined) return undefined;
  // A grant ends no later than the training that it requires.
  const held = grants.filter((grant) => isPending(grant, now) && grant.from <= now).map(({ role }) => role);
  const canReplyByMail = held.some(isWorkingRole);
  const canRead = held.some(reads);
  // Staff who use only API keys have no grants, and a new vendor's administrator is its lead only in the register.
  const isListed =
    grants.length === 0 ||
    (canRead && person.roles.some(isWorkingRole) && !grants.some(({ role }) => isWorkingRole(role)));
  const { roles } = asCurrentPerson(person, grants, now);
  return canRead || isListed
    ? { ...person, roles, canWork: canReplyByMail || isListed, canReplyByMail }
    : undefined;
};
