import { customerRow, type RegisterName } from '@perennial/domain/customers/register/schema';
import { memberOf } from '@perennial/domain/input/salvage';

export const isHeldRow = (row: unknown): boolean => memberOf(row, 'notificationsHeld') === true;

/** Neither an edit nor an old export may start or stop a customer's mail. */
export const keepHeld = (register: RegisterName, row: unknown, old: unknown): unknown => {
  if (register !== 'customers' || old === undefined || isHeldRow(row) === isHeldRow(old)) return row;
  const { notificationsHeld: _, ...customer } = customerRow.parse(row);
  return isHeldRow(old) ? { ...customer, notificationsHeld: true } : customer;
};
