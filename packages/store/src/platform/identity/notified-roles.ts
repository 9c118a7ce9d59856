/** The roles in a person's register row follow their grants and revocations. */

import { personRow } from '@perennial/domain/customers/register/schema';
import { isPending, type RoleGrant } from '@perennial/domain/platform/people/roles';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { registerKey } from '../../customers/register/references.ts';
import { writeRow } from '../../customers/register/write-row.ts';
import { type GrantRepository, grantRepository } from './grants.ts';
import type { NewGrant } from './port.ts';

/** Grants and revokes, and changes the person's row in the same transaction. */
export const notifiedRoles = (context: StoreContext) => {
  const { rows, transact, now } = context;
  const grantsIn = (session: Session): GrantRepository =>
    grantRepository({ ...context, transact: (work) => work(session) });
  const follow = async (
    session: Session,
    by: Scope,
    { person, role }: RoleGrant,
    reason: string,
  ): Promise<void> => {
    const { tenant } = by;
    const old = await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) }, { session });
    if (!old) return;
    const held = await rows.grants.find({ tenant, person, 'grant.role': role }, { session }).toArray();
    const isHeld = held.some(({ grant }) => isPending(grant, now()));
    const row = personRow.parse(old.row);
    if (row.roles.includes(role) === isHeld) return;
    const roles = isHeld ? [...row.roles, role] : row.roles.filter((one) => one !== role);
    const next = { ...old, row: { ...row, roles }, rev: old.rev + 1 };
    await writeRow(rows, session, { next, old, by, at: now(), reason });
  };
  return {
    /**
     * @throws DomainError `identity.conflict`: an exclusive role stands against it, the course is missing, or the grant
     * is for oneself. Ends no later than the training it stands on.
     */
    grant: (scope: Scope, wanted: NewGrant): Promise<RoleGrant> =>
      transact(async (session) => {
        const grant = await grantsIn(session).grant(scope, wanted);
        await follow(session, scope, grant, grant.reason);
        return grant;
      }),
    revoke: (scope: Scope, person: string, id: string, reason: string): Promise<RoleGrant | undefined> =>
      transact(async (session) => {
        const grant = await grantsIn(session).revoke(scope, person, id, reason);
        if (grant) await follow(session, scope, grant, reason);
        return grant;
      }),
  };
};
