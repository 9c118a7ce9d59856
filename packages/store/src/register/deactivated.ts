import { memberOf } from '@perennial/domain/input/salvage';
import { personRow, type RegisterName } from '@perennial/domain/register/schema';

/** Only an administrator deactivates or reactivates a person, so a row that is put keeps the stored state. */
export const keepDeactivated = (register: RegisterName, row: unknown, old: unknown): unknown => {
  const deactivatedAt = memberOf(old, 'deactivatedAt');
  if (register !== 'people' || deactivatedAt === memberOf(row, 'deactivatedAt')) return row;
  const { deactivatedAt: _, ...person } = personRow.parse(row);
  return deactivatedAt === undefined ? person : { ...person, deactivatedAt };
};
