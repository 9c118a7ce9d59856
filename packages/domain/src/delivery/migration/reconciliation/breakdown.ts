/** Chooses the columns by which a customer checks a total: balances by customer or supplier, and stock by warehouse, item and lot. */
import { meaningOf } from '../draft/meaning.ts';
import { lookupId } from '../expression/lookup.ts';
import type { ColumnPlan, Expression, Plan, TablePlan } from '../plan/rules.ts';
import type { TableInfo } from '../schema-info/rules.ts';
import type { LookupExpression, Origin } from './origins.ts';

/**
 * `from` is of the total's source table. The target's column holds its codes, unless it holds the new ids of the entry
 * `ids`, the values of the target's `lookup`, or those of `map`.
 */
export type GroupColumn = {
  from: string;
  to: string;
  ids?: string;
  lookup?: string;
  map?: Record<string, string>;
};

/** A source table that gives each code a name. */
export type NameSource = { table: string; code: string; name: string };

const codeColumn = /^(?:f )?(customer|supplier|party|往来 unit|warehouse|item|lot)(?: number)?$/;

const subjectOf = (column: string): string | undefined => codeColumn.exec(meaningOf(column) ?? '')?.[1];

const onlyColumn = ([first, second]: readonly Expression[]): string | undefined =>
  first && 'from' in first && !second ? first.from : undefined;

/** Undefined unless the source's value can be read back from the target's column. */
const groupColumnOf = (entry: TablePlan, { to, value, rules = [] }: ColumnPlan): GroupColumn | undefined => {
  if (rules.some(({ action }) => action === 'fix')) return undefined;
  if ('from' in value) return { from: value.from, to };
  if ('codes' in value && value.codes.else !== 'null') {
    const from = onlyColumn([value.codes.of]);
    return from ? { from, to, map: value.codes.map } : undefined;
  }
  if ('targetLookup' in value && value.targetLookup.else !== 'null') {
    const { table, by, value: taken, key } = value.targetLookup;
    const from = onlyColumn(key);
    return from ? { from, to, lookup: lookupId(table, by, taken) } : undefined;
  }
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
  const of = (...subjects: string[]): GroupColumn[] =>
    columns.filter(({ from }) => subjects.includes(subjectOf(from) ?? '')).slice(0, 1);
  const party = of('customer', 'supplier', 'party', '往来 unit');
  const isStock = of('lot').length > 0 || (party.length === 0 && of('warehouse').length > 0);
  return isStock ? [...of('warehouse'), ...of('item'), ...of('lot')] : party;
};

/** The first table with the column's codes and their names. A bare 编码 or 名称 counts only in the subject's own table. */
export const nameSourceOf = (
  { tables: entries }: Pick<Plan, 'tables'>,
  tables: readonly TableInfo[],
  { from, ids }: GroupColumn,
): NameSource | undefined => {
  const subject = subjectOf(from);
  if (subject === undefined) return undefined;
  const referenced = entries.find(({ name }) => name === ids)?.from;
  const sources = tables.flatMap(({ name: table, columns }): NameSource[] => {
    // Such as `t_item`, or 客户20270104.
    const isOwn =
      table === referenced || meaningOf(table.replace(/^[a-z]{1,3}_|[0-9_-]+$/gi, '')) === subject;
    const [code, name] = ['number', 'name'].map((word) => {
      const wanted = isOwn ? [`${subject} ${word}`, word] : [`${subject} ${word}`];
      return columns.find((one) => wanted.includes(meaningOf(one.name)?.replace(/^f /, '') ?? ''))?.name;
    });
    return code && name ? [{ table, code, name }] : [];
  });
  return sources.find(({ table }) => table === referenced) ?? sources[0];
};
