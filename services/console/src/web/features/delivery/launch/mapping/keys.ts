/** Derives the keys that a mapping needs, so that nobody has to know about them. */
import type { DatabaseTable } from '@perennial/client/client';
import { newIdOf } from '@perennial/domain/delivery/migration/expression/ids';
import type { ColumnPlan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { type ColumnRow, columnOf, columnsRead } from './columns.ts';

const isMapped = (key: readonly string[], columns: readonly ColumnPlan[]): boolean =>
  key.every((name) => columns.some(({ to }) => to === name));

/** `chosen` holds while it is mapped. Without any mapped key, a table that numbers its own rows is loaded as keyless. */
export const upsertKeyOf = (
  to: DatabaseTable,
  columns: readonly ColumnPlan[],
  chosen: string[] | undefined,
): string[] | undefined => {
  if (to.primaryKey.length === 0 || (chosen?.length && isMapped(chosen, columns))) return chosen;
  if (isMapped(to.primaryKey, columns)) return undefined;
  const isRequired = (name: string): boolean => to.columns.some((one) => one.name === name && !one.nullable);
  return to.uniques.find((key) => key.every(isRequired) && isMapped(key, columns)) ?? [];
};

type Schemas = { sources: readonly DatabaseTable[]; targets: readonly DatabaseTable[] };

/** Gives new ids to the entries that `child` refers to, if their sheets have its key's columns and their ids are unmapped. */
export const withParentIds = (
  tables: readonly TablePlan[],
  child: TablePlan,
  { sources, targets }: Schemas,
): TablePlan[] =>
  tables.map((parent) => {
    const [key] = child.columns.flatMap(({ value }) =>
      'idOf' in value && value.idOf.table === parent.name ? [value.idOf.key] : [],
    );
    const [id, second] = targets.find(({ name }) => name === parent.to)?.primaryKey ?? [];
    const own = sources.find(({ name }) => name === parent.from)?.columns.map(({ name }) => name) ?? [];
    const isPossible = key && id && !second && columnsRead(key).every((name) => own.includes(name));
    if (!isPossible || newIdOf(parent) || isMapped([id], parent.columns)) return parent;
    return {
      ...parent,
      upsertKey: undefined,
      columns: [{ to: id, value: { newId: key } }, ...parent.columns],
    };
  });

/** A row that fetches a balance is identified by the same key, unless its id is mapped. */
export const withIdOfBalance = (
  { primaryKey, columns: all }: DatabaseTable,
  rows: readonly ColumnRow[],
): ColumnRow[] => {
  const balance = rows.find(({ how, isSummed }) => how === 'lookup' && isSummed);
  const id = all.find(({ name, kind }) => primaryKey.join() === name && kind === 'integer');
  return rows.map((row) =>
    balance && row.to === id?.name && !columnOf(row)
      ? { to: row.to, how: 'newId', from: balance.from, moreFrom: balance.moreFrom }
      : row,
  );
};
