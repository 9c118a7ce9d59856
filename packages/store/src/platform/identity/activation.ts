/** Deactivates and reactivates people. Their row, account and history stay, so that old records keep their names. */

import { type Person, personRow } from '@perennial/domain/customers/register/schema';
import { DomainError } from '@perennial/domain/errors';
import { endsWith } from '@perennial/domain/platform/access/keys';
import { isPending } from '@perennial/domain/platform/people/roles';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { registerKey } from '../../customers/register/references.ts';
import { writeRow } from '../../customers/register/write-row.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf, type Noted } from '../audit/entry.ts';
import { unusedAt } from './links.ts';
import { note } from './note.ts';
import { lockAccess } from './refuse-deactivated.ts';

/** Both are idempotent, return undefined for an unknown person, and throw `identity.conflict` for the caller's own id. */
export const activationRepository = ({ rows, transact, now }: StoreContext) => {
  /** Ends the person's roles, audit grants and unused links, and the API keys that they created or that act as them. */
  const endAccess = async (session: Session, scope: Scope, person: string, reason: string): Promise<void> => {
    const { tenant } = scope;
    const [at, options] = [now(), { session }];
    const audit = (noted: Omit<Noted, 'at'>) =>
      appendAudit(rows, session, [entryOf(scope, { ...noted, at, rev: 2, reason })]);
    for (const { _id, grant } of await rows.grants.find({ tenant, person }, options).toArray()) {
      if (!isPending(grant, at)) continue;
      const record = { ...grant, revokedAt: at };
      await rows.grants.updateOne({ _id }, { $set: { grant: record } }, options);
      await note(rows, session, scope, {
        type: 'grant',
        id: grant.id,
        customer: grant.customer,
        action: 'role.revoked',
        at,
        rev: 2,
        record,
        reason,
        changes: [{ path: `/people/${person}/roles`, old: grant.role, new: null }],
      });
    }
    for (const { _id, key } of await rows.keys.find({ tenant }, options).toArray()) {
      if (key.revokedAt !== undefined || !endsWith(key, person)) continue;
      const record = { ...key, revokedAt: at };
      await rows.keys.updateOne({ _id }, { $set: { key: record } }, options);
      await audit({ type: 'key', id: key.id, customer: key.customer, action: 'key.revoked', record });
    }
    for (const { _id, grant } of await rows.auditGrants.find({ tenant, person }, options).toArray()) {
      if (grant.revokedAt !== undefined) continue;
      const record = { ...grant, revokedAt: at };
      await rows.auditGrants.updateOne({ _id }, { $set: { grant: record } }, options);
      await audit({ type: 'audit-grant', id: grant.id, action: 'audit-grant.revoked', record });
    }
    await rows.links.updateMany({ tenant, person, ...unusedAt(at) }, { $set: { expiresAt: at } }, options);
  };

  const setActive = (isActive: boolean) => (scope: Scope, id: string, reason: string) =>
    transact(async (session): Promise<Person | undefined> => {
      const { tenant, actor } = scope;
      if (actor.id === id) throw new DomainError('identity.conflict', msg('person.deactivateSelf'));
      const old = await rows.registers.findOne({ _id: registerKey(tenant, 'people', id) }, { session });
      if (!old) return undefined;
      const stored = personRow.parse(old.row);
      const { deactivatedAt, ...person } = stored;
      if (isActive === (deactivatedAt === undefined)) return stored;
      await lockAccess(rows, session, tenant, id);
      const row = isActive ? person : { ...person, deactivatedAt: new Date(now()).toISOString() };
      const next = { ...old, row, rev: old.rev + 1 };
      await writeRow(rows, session, { next, old, by: scope, at: now(), reason });
      if (!isActive) await endAccess(session, scope, id, reason);
      return row;
    });

  return {
    /** Also revokes the person's roles, API keys, audit grants and unused links, in the same transaction. */
    deactivate: setActive(false),
    reactivate: setActive(true),
  };
};
