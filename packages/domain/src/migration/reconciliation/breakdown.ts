/** Chooses the columns by which a customer checks a total: balances by customer or supplier, and stock by item and lot. */
import { meaningOf } from '../draft/meaning.ts';
import type { ColumnPlan, Expression, Plan, TablePlan } from '../plan/rules.ts';
import type { LookupExpression, Origin } from './origins.ts';

/** `from` is of the total's source table. `ids`: the target's column holds the new ids of this entry. */
export type GroupColumn = { from: string; to: string; ids?: string };

/** Codes only: a signed report cannot be erased, so it lists no names. */
const party = /^(f )?(customer|supplier|party|往来 unit)( number)?$/;
const item = /^(f )?item( number)?$/;
const lot = /^(f )?lot( number)?$/;

const onlyColumn = ([first, second]: readonly Expression[]): string | undefined =>
  first && 'from' in first && !second ? first.from : undefined;

/** Undefined unless the source's value can be read back from the target's column. */
const groupColumnOf = (entry: TablePlan, { to, value, rules = [] }: ColumnPlan): GroupColumn | undefined => {
  if (rules.some(({ action }) => action === 'fix')) return undefined;
  if ('from' in value) return { from: value.from, to };
  const { table, key } =
    'idOf' in value ? value.idOf : { table: entry.name, key: 'newId' in value ? value.newId : [] };
  const from = onlyColumn(key);
  return from ? { from, to, ids: table } : undefined;
};

const byLookupKey = (
  { queries }: Pick<Plan, 'queries'>,
  columns: readonly GroupColumn[],
  { table, by = [], key }: LookupExpression,
): GroupColumn[] => {
  const query = queries?.find(({ name }) => name === table);
  const column = columns.find(({ from }) => from === onlyColumn(key));
  const [from] = by;
  return column && from && !(query && 'sql' in query) ? [{ ...column, from }] : [];
};

/** Empty if the entry has no such columns, or changes their values. */
export const breakdownOf = (plan: Pick<Plan, 'queries'>, entry: TablePlan, origin: Origin): GroupColumn[] => {
  if (!origin.isPlain || origin.views || entry.rules?.some(({ action }) => action === 'fix')) return [];
  const columns = entry.columns.flatMap((mapping) => groupColumnOf(entry, mapping) ?? []);
  if (origin.lookup) return byLookupKey(plan, columns, origin.lookup);
  const query = plan.queries?.find(({ name }) => name === entry.from);
  if (query ? 'sql' in query : origin.table !== entry.from) return [];
  const named = (meaning: RegExp): GroupColumn[] =>
    columns.filter(({ from }) => meaning.test(meaningOf(from) ?? '')).slice(0, 1);
  return named(lot).length > 0 ? [...named(item), ...named(lot)] : named(party);
};
