/** Checks the differences of tables against `mayChange`, and drafts it. */
import type { DeletionLimit, MayChange } from '../../site-data/rules.ts';
import type { TableDifference } from './differences.ts';
import { isNamed, mergeNames } from './names.ts';

const isIn = (tables: string[] | undefined, { name }: TableDifference): boolean => isNamed({ tables }, name);

const isNearlyEmptied = (before: number, left: number): boolean => left * 10 < before;

/** Without counts, only the net change is known. If that is zero, rows have both come and gone. */
const countsOf = ({ kind, counts, before, now }: TableDifference): { added: number; deleted: number } => {
  if (kind === 'columns') return { added: 0, deleted: 0 };
  if (counts) return counts;
  return now === before
    ? { added: 1, deleted: 1 }
    : { added: Math.max(0, now - before), deleted: Math.max(0, before - now) };
};

/** The columns that were added or dropped, or are known to differ in the rows that stayed. */
export const affectedColumns = ({ kind, columns, reshaped, counts }: TableDifference): string[] =>
  kind === 'rows'
    ? columns.filter((one) => reshaped.includes(one) || counts?.columns.includes(one))
    : columns;

/** Twice what the rehearsal deleted. A share of a handful of rows says little, so a table counts as at least 100 rows. */
const limitFor = ({ name: table, before }: TableDifference, deleted: number): DeletionLimit => ({
  table,
  rows: 2 * deleted,
  percent: Math.min(90, Math.ceil((200_000 * deleted) / Math.max(before, 100)) / 1_000),
});

export const exceededLimit = (declared: MayChange, one: TableDifference): DeletionLimit | undefined =>
  declared.deletionLimits?.find(
    ({ table, rows, percent }) =>
      table === one.name && countsOf(one).deleted > Math.max(rows, (one.before * percent) / 100),
  );

const allowsRows = (declared: MayChange, one: TableDifference): boolean => {
  if (isIn(declared.rowsReplaced, one)) return !isNearlyEmptied(one.before, one.now);
  const { added, deleted } = countsOf(one);
  if (added > 0 && !isIn(declared.rowsAdded, one)) return false;
  if (exceededLimit(declared, one)) return false;
  return (
    deleted === 0 || (isIn(declared.rowsDeleted, one) && !isNearlyEmptied(one.before, one.before - deleted))
  );
};

const allowsColumn = (declared: MayChange, one: TableDifference, column: string): boolean => {
  if (isNamed(declared, one.name, column)) return true;
  if (one.reshaped.includes(column)) return false;
  return isIn(declared.rowsReplaced, one) || isNamed({ columns: declared.rowsChanged }, one.name, column);
};

/** Naming a column does not allow rows to come or go, and allowing that does not allow other rows to change. */
export const undeclared = (differences: readonly TableDifference[], declared: MayChange): TableDifference[] =>
  differences.flatMap((one) => {
    if (isNamed(declared, one.name)) return [];
    if (one.kind === 'created') return isIn(declared.rowsAdded, one) ? [] : one;
    if (one.kind === 'dropped') return one;
    const columns = affectedColumns(one).filter((column) => !allowsColumn(declared, one, column));
    return columns.length === 0 && allowsRows(declared, one) ? [] : { ...one, columns };
  });

/** Whether the declaration can be checked only with counts that are missing. */
export const isUncounted = (one: TableDifference, declared: MayChange): boolean => {
  if (one.kind !== 'rows' || (one.counts && !one.counts.atLeast)) return false;
  return !isNamed(declared, one.name) && !isIn(declared.rowsReplaced, one);
};

/** With more added and deleted rows than this, a comparison by groups would too often overlook a changed row. */
const maxByGroups = 200;

const narrowest = (one: TableDifference, declared: MayChange): MayChange => {
  const { name, kind, before, now, counts, reshaped } = one;
  if (kind === 'created') return { rowsAdded: [name] };
  if (kind === 'dropped' || isNearlyEmptied(before, now)) return { tables: [name] };
  const { columns, rowsChanged } = Object.groupBy(
    affectedColumns(one).map((column) => `${name}.${column}`),
    (column) => (reshaped.includes(column.slice(name.length + 1)) ? 'columns' : 'rowsChanged'),
  );
  const { added, deleted } = countsOf(one);
  const isUnknown = kind === 'rows' && (!counts || (counts.atLeast && added + deleted > maxByGroups));
  if (isUnknown || isNearlyEmptied(before, before - deleted)) return { columns, rowsReplaced: [name] };
  return {
    columns,
    rowsChanged,
    ...(added > 0 && { rowsAdded: [name] }),
    ...(deleted > 0 && { rowsDeleted: [name] }),
    ...(deleted > 0 && !isIn(declared.rowsDeleted, one) && { deletionLimits: [limitFor(one, deleted)] }),
  };
};

/** The narrowest declaration that covers the differences that `declared` does not. */
export const declarationOf = (differences: readonly TableDifference[], declared: MayChange): MayChange =>
  mergeNames(...undeclared(differences, declared).map((one) => narrowest(one, declared)));
