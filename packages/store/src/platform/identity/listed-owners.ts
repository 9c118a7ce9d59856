import { roleCode } from '@perennial/domain/customers/register/roles';
import { type Person, personRow } from '@perennial/domain/customers/register/schema';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { readSettings } from '../vendor/read-settings.ts';

export const isListedAsOwner = ({ roles, customer }: Person): boolean =>
  customer !== undefined && roles.map(roleCode).includes('customer-owner');

/**
 * The owners whom only the register names, because they have not enrolled. They can confirm by mail, and enrol when a
 * signature is due. Empty unless the vendor allows that. Includes deactivated people.
 */
export const listedOwners = async (
  rows: Collections,
  tenant: string,
  customer: string | undefined,
  session?: Session,
): Promise<Person[]> => {
  if (customer === '' || !(await readSettings(rows, tenant, session)).confirmByMail) return [];
  const filter = {
    tenant,
    register: 'people',
    ...(customer && { customer }),
    'row.roles.0': { $exists: true },
  };
  const owners = (await rows.registers.find(filter, { session }).toArray())
    .map(({ row }) => personRow.parse(row))
    .filter(isListedAsOwner);
  const enrolled = new Set(
    await rows.grants.distinct(
      'person',
      { tenant, person: { $in: owners.map(({ id }) => id) }, 'grant.role': 'customer-owner' },
      { session },
    ),
  );
  return owners.filter(({ id }) => !enrolled.has(id));
};
