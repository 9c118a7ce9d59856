import type { RoleHolder } from '@perennial/domain/platform/approval/signers';
import { rolesAt } from '@perennial/domain/platform/people/roles';
import type { StoreContext } from '../../core/context.ts';
import { listedOwners } from './listed-owners.ts';

export const roleHolders = async (
  rows: StoreContext['rows'],
  tenant: string,
  at: number,
  customer?: string,
): Promise<RoleHolder[]> => {
  const ofCustomer = customer === undefined ? {} : { 'grant.customer': { $in: [null, customer] } };
  const grants = await rows.grants
    .find({ tenant, ...ofCustomer })
    .sort({ _id: 1 })
    .toArray();
  const theirs = { tenant, person: { $in: [...new Set(grants.map(({ person }) => person))] } };
  const [listed, training, logins] = await Promise.all([
    listedOwners(rows, tenant, customer),
    rows.training.find({ ...theirs, 'record.method': { $ne: 'reading' } }).toArray(),
    rows.logins.find(theirs).toArray(),
  ]);
  const trainingOf = Map.groupBy(
    training.map(({ record }) => record),
    ({ person }) => person,
  );
  const loginsOf = Map.groupBy(logins, ({ person }) => person);
  const unenrolled = listed
    .filter(({ contacts, deactivatedAt }) => contacts.email && !deactivatedAt)
    .map((one): RoleHolder => ({ person: one.id, role: 'customer-owner', customer: one.customer }));
  const granted = grants
    .filter(({ grant, person }) => rolesAt([grant], trainingOf.get(person) ?? [], at).length > 0)
    .filter(({ person }) => !loginsOf.get(person)?.every(({ signingSuspended }) => signingSuspended))
    .map(({ person, grant }) => ({
      person,
      role: grant.role,
      ...(grant.customer && { customer: grant.customer }),
    }));
  return [...granted, ...unenrolled];
};
