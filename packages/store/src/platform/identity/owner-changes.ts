import { personRow } from '@perennial/domain/customers/register/schema';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import type { RowWrite } from '../../customers/register/write-row.ts';
import { readSettings } from '../vendor/read-settings.ts';
import { noteAccountChange, ownersSince } from './account-changes.ts';
import { isListedAsOwner, listedOwners } from './listed-owners.ts';

const ownedBy = (stored: RowWrite['old']): string | undefined =>
  stored?.register === 'people' && isListedAsOwner(personRow.parse(stored.row)) ? stored.customer : undefined;

/**
 * Where listing somebody as an owner lets them confirm, the customer learns of every change but its first owners.
 * Call before the rows are written.
 */
export const noteOwnerChanges = async (
  rows: Collections,
  session: Session,
  writes: readonly RowWrite[],
): Promise<void> => {
  const changed = writes.filter(({ old, next }) => ownedBy(old) !== ownedBy(next));
  const tenant = changed[0]?.next.tenant;
  if (!tenant || !(await readSettings(rows, tenant, session)).confirmByMail) return;
  // An imported customer has had no mail yet, so a change only corrects the import.
  const held = await rows.registers.distinct(
    'id',
    { tenant, register: 'customers', 'row.notificationsHeld': true },
    { session },
  );
  for (const { old, next, by, at } of changed) {
    const [left, joined] = [ownedBy(old), ownedBy(next)];
    const [cause, person] = [{ ...by, tenant }, next.id];
    if (
      left &&
      !held.includes(left) &&
      (await listedOwners(rows, tenant, left, session)).some(({ id }) => id === person)
    )
      await noteAccountChange(rows, session, cause, { person, kind: 'ownerRemoved', at });
    if (!joined || held.includes(joined)) continue;
    const owners = await ownersSince(rows, session, tenant, joined, 0);
    if (owners.length > 0 && !owners.includes(person))
      await noteAccountChange(rows, session, cause, { person, kind: 'owner', at }, personRow.parse(next.row));
  }
};
