import { sameSet } from '../check/find.ts';
import { lookupsOf, targetLookupsOf } from '../expression/lookup.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { tableNamed } from '../schema-info/table-named.ts';
import { encodingsOf } from './encoding-of.ts';
import { isKeyless } from './keyless.ts';
import type { Plan, TablePlan } from './rules.ts';
import { isFileSource } from './source-kind.ts';

export type DeltaMethod = 'log' | 'updatedAt' | 'none';

/**
 * Files have no change capture. By default, neither has a table without a key or joined on other columns,
 * since its changed rows could not be looked up. Tables without capture are re-read during the freeze.
 */
export const methodOf = (plan: Plan, table: TablePlan, source: SchemaInfo): DeltaMethod => {
  if (isFileSource(plan.source) || plan.loadOnly || isKeyless(table)) return 'none';
  const info = tableNamed(source.tables, table.from);
  // A view has no changes of its own.
  if (info?.view && table.delta?.by !== 'updatedAt') return 'none';
  const key = table.key ?? info?.primaryKey ?? [];
  const named = key.length > 0 && (table.merge ?? []).every(({ on }) => sameSet(on, key));
  return table.delta?.by ?? (named && !table.mergeOn ? 'log' : 'none');
};

const isChangedByCascade = ({ from, merge = [] }: TablePlan, source: SchemaInfo): boolean =>
  [from, ...merge.map(({ table }) => table)].some(
    (name) => tableNamed(source.tables, name)?.changedByCascade,
  );

/** A subquery or the clock can move a row into or out of the selection without the row being written. */
const hasMovingFilter = ({ where = '' }: TablePlan): boolean =>
  /\b(select|now|curdate|curtime|sysdate|today|age|localtime\w*|current_\w+|utc_\w+|\w+_timestamp)\b/i.test(
    where,
  );

/** Triggers log a key as it is stored, which may not be how the plan reads it. */
const hasMislabelledKey = ({ source: settings }: Plan, table: TablePlan, source: SchemaInfo): boolean => {
  if (settings.kind !== 'mysql') return false;
  const info = tableNamed(source.tables, table.from);
  const key = table.key ?? info?.primaryKey ?? [];
  const encodingOf = encodingsOf(settings, 'latin1');
  return (info?.columns ?? []).some(
    ({ name, anyBytes }) =>
      key.includes(name) &&
      ((anyBytes && `${encodingOf(table.from, name)}` !== 'latin1') ||
        settings.parentSpelling?.includes(`${table.from}.${name}`)),
  );
};

/**
 * Whether the table is compared with the source again inside the freeze, because change capture may have missed rows: it
 * has none or only a timestamp column, its values come from a lookup table, its filter depends on more than the row,
 * a foreign key cascades into it, or its key may be captured wrongly.
 */
export const isReadAgain = (plan: Plan, table: TablePlan, source: SchemaInfo): boolean =>
  methodOf(plan, table, source) !== 'log' ||
  lookupsOf(table).length > 0 ||
  targetLookupsOf(table).length > 0 ||
  hasMovingFilter(table) ||
  hasMislabelledKey(plan, table, source) ||
  isChangedByCascade(table, source);

/** Whether changes are found and written by the target's key, because no source key identifies a target row. */
export const isRegrouped = (table: TablePlan, from: TableInfo): boolean =>
  !isKeyless(table) &&
  !table.splits?.length &&
  (table.mergeOn !== undefined || (from.view === true && table.key === undefined));
