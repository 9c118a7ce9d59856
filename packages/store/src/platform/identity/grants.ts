import { randomUUID } from 'node:crypto';
import type { Person } from '@perennial/domain/customers/register/schema';
import { DomainError } from '@perennial/domain/errors';
import { requiredCourse } from '@perennial/domain/platform/access/training';
import type { RoleHolder } from '@perennial/domain/platform/approval/signers';
import {
  forbiddenBy,
  isPending,
  type RoleGrant,
  validTraining,
} from '@perennial/domain/platform/people/roles';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { endAuditGrants, setAuditPeriod } from '../audit-grant/follow.ts';
import { noteAccountChange, ownersSince } from './account-changes.ts';
import { roleHolders } from './holders.ts';
import { listedOwners } from './listed-owners.ts';
import { note } from './note.ts';
import type { NewGrant } from './port.ts';
import { refuseDeactivated } from './refuse-deactivated.ts';

const conflict = (message: Message): DomainError => new DomainError('identity.conflict', message);

export const grantRepository = (context: StoreContext) => {
  const { rows, transact, now } = context;
  /** When the training the role stands on ends; the grant's own end where it stands on none. */
  const endOf = async (session: Session, tenant: string, wanted: NewGrant): Promise<number> => {
    const course = requiredCourse[wanted.role];
    if (course === undefined) return wanted.expiresAt;
    const found = await rows.training.find({ tenant, person: wanted.person }, { session }).toArray();
    const valid = validTraining(
      found.map((t) => t.record),
      course,
      now(),
    );
    if (!valid) throw conflict(msg('role.trainingRequired', { role: wanted.role, course }));
    return Math.min(wanted.expiresAt, valid.expiresAt);
  };
  return {
    grant: (scope: Scope, { period, ...wanted }: NewGrant): Promise<RoleGrant> =>
      transact(async (session) => {
        const { tenant, actor } = scope;
        if (actor.id === wanted.person) throw conflict(msg('role.selfGrant'));
        // This also locks the person, so two exclusive roles cannot be granted at once.
        await refuseDeactivated(rows, session, tenant, wanted.person);
        const held = await rows.grants.find({ tenant, person: wanted.person }, { session }).toArray();
        const against = forbiddenBy(
          wanted.role,
          held.map((g) => g.grant),
          now(),
        );
        if (against)
          throw conflict(msg('role.exclusive', { person: wanted.person, held: against, role: wanted.role }));
        const grant: RoleGrant = {
          ...wanted,
          id: randomUUID(),
          expiresAt: await endOf(session, tenant, wanted),
          grantedBy: actor.id,
        };
        const { role, customer, person } = grant;
        const owners =
          role === 'customer-owner' && customer ? await ownersSince(rows, session, tenant, customer, 0) : [];
        // Neither a customer's first owner nor a renewed grant is a change.
        if (owners.length > 0 && !owners.includes(person))
          await noteAccountChange(rows, session, scope, { person, kind: 'owner', at: now() });
        await rows.grants.insertOne(
          { _id: `${tenant}/${grant.id}`, tenant, person: grant.person, grant },
          { session },
        );
        await note(rows, session, scope, {
          type: 'grant',
          id: grant.id,
          ...(grant.customer === undefined ? {} : { customer: grant.customer }),
          action: 'role.granted',
          at: now(),
          record: grant,
          changes: [{ path: `/people/${grant.person}/roles`, old: null, new: grant.role }],
          reason: grant.reason,
        });
        const { reason, expiresAt } = grant;
        if (period) await setAuditPeriod(context, session, scope, { person, ...period, reason, expiresAt });
        return grant;
      }),
    revoke: (scope: Scope, person: string, id: string, reason: string): Promise<RoleGrant | undefined> =>
      transact(async (session) => {
        const row = await rows.grants.findOne({ _id: `${scope.tenant}/${id}` }, { session });
        if (!row || row.person !== person) return undefined;
        if (row.grant.revokedAt !== undefined) return row.grant;
        const grant = { ...row.grant, revokedAt: now() };
        await rows.grants.updateOne({ _id: row._id }, { $set: { grant } }, { session });
        await note(rows, session, scope, {
          type: 'grant',
          id,
          ...(grant.customer === undefined ? {} : { customer: grant.customer }),
          action: 'role.revoked',
          at: now(),
          rev: 2,
          record: grant,
          changes: [{ path: `/people/${person}/roles`, old: grant.role, new: null }],
          reason,
        });
        if (grant.role === 'auditor') {
          const held = await rows.grants.find({ tenant: scope.tenant, person }, { session }).toArray();
          if (!held.some((one) => one.grant.role === 'auditor' && isPending(one.grant, now())))
            await endAuditGrants(context, session, scope, { holder: person, reason });
        }
        return grant;
      }),
    /**
     * Who holds which role at that time, except people whose signing is suspended. With `customer`, only the vendor's
     * staff and that customer's people.
     */
    holders: (tenant: string, at: number, customer?: string): Promise<RoleHolder[]> =>
      roleHolders(rows, tenant, at, customer),
    /** The person, if they are an owner who has yet to enrol, and the vendor lets owners do that themselves. */
    listedOwner: async (tenant: string, customer: string, person: string): Promise<Person | undefined> =>
      (await listedOwners(rows, tenant, customer)).find(
        ({ id, deactivatedAt }) => id === person && !deactivatedAt,
      ),
    async ofPerson({ tenant }: Scope, person: string): Promise<RoleGrant[]> {
      return (await rows.grants.find({ tenant, person }).sort({ _id: 1 }).toArray()).map((r) => r.grant);
    },
    /** Of the whole tenant, those that are over included. */
    async list({ tenant }: Scope): Promise<RoleGrant[]> {
      return (await rows.grants.find({ tenant }).sort({ _id: 1 }).toArray()).map((r) => r.grant);
    },
  };
};

export type GrantRepository = ReturnType<typeof grantRepository>;
