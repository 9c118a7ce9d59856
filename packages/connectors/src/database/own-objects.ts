/** Tells the customer's objects from those that a migration puts into the same database. */
import { type DatabaseObject, objectKinds } from '@perennial/domain/delivery/migration/schema-info/rules';
import { names } from './postgres/names.ts';

/** Change logs, a delivery's ledger, the fence of reverse replication, and their triggers, functions and sequences. */
export const isOwnObject = (name: string): boolean =>
  /(^|\.)perennial_(change_|delivery$|delivered_rows$|changed_rows$|alias$|gate$|removed_rows$|reverse$|frozen|freeze|\w+_[0-9a-f]{10}_)/.test(
    name,
  );

/** Rows of kind, name, a JSON list of tables, and whether access is denied. */
export const objectsOf = (rows: readonly (string | null)[][]): DatabaseObject[] =>
  rows.flatMap(([text, name, tables, denied]) => {
    const kind = objectKinds.find((one) => one === text);
    return kind && name && !isOwnObject(name)
      ? [{ kind, name, tables: names(tables), ...(denied === 't' && { denied: true }) }]
      : [];
  });
