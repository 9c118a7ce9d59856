import { DomainError } from '@perennial/domain/errors';
import { memberOf } from '@perennial/domain/input/salvage';
import { msg } from '@perennial/messages/message';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { registerKey } from '../../customers/register/references.ts';

/** Locks the person until the transaction ends: of two that change a person's access, the second sees the first. */
export const lockAccess = (rows: Collections, session: Session, tenant: string, person: string) =>
  rows.grantLocks.updateOne(
    { _id: `${tenant}/${person}` },
    { $inc: { count: 1 } },
    { session, upsert: true },
  );

/** Call it before giving a person a role, a key or a link. @throws DomainError `identity.conflict` */
export const refuseDeactivated = async (
  rows: Collections,
  session: Session,
  tenant: string,
  person: string,
): Promise<void> => {
  await lockAccess(rows, session, tenant, person);
  const stored = await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) }, { session });
  if (memberOf(stored?.row, 'deactivatedAt') !== undefined)
    throw new DomainError('identity.conflict', msg('person.deactivated', { person }));
};
