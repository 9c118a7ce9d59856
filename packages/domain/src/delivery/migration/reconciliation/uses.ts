/** Lists the source tables that an entry of a plan reads, and how it reads each. */
import { tableOf } from '../check/find.ts';
import { columnsRead } from '../check/reads.ts';
import { expressionsOf, lookupId, lookupsOf } from '../expression/lookup.ts';
import type { SourceQuery, TablePlan } from '../plan/rules.ts';
import { type TracedSelect, type TracedTable, traceQuery } from '../query/trace.ts';
import type { TableInfo } from '../schema-info/rules.ts';
import { isAmountName, isNotAdditive } from './amount-names.ts';
import {
  amountInputs,
  isAmountMapping,
  isAmountOutput,
  type LookupExpression,
  type Origin,
  originsOf,
  type Sources,
} from './origins.ts';
import type { TableRole } from './rules.ts';

/** Quotes names in the source's dialect. */
export type SqlNames = { relation: (table: TableInfo) => string; ident: (name: string) => string };

export type Use = {
  table: string;
  role: TableRole;
  /** What becomes of the rows that pass all filters and joins. `copied` ones are the entry's own, which the ledger counts. */
  outcome: 'copied' | 'moved' | 'summed' | 'referenced' | 'unaccounted';
  /** Absent if every row passes. */
  traced?: TracedTable;
  /** Such as a bill's head, which appears once for each of its lines. */
  mayRepeat?: boolean;
  /** The view that reads the table. */
  view?: string;
  /** Set if the entry fetches an amount from the table, so that each of its rows must be fetched once. */
  lookup?: LookupExpression;
};

/** The tables whose amounts reach the result. In a product, only a quantity's table counts: a price is meant to repeat. */
const carriersOf = ({ outputs, isGrouped }: TracedSelect, read: readonly string[]): Set<TracedTable> =>
  new Set(
    outputs
      .filter(
        (one) => read.includes(one.name.toLowerCase()) && isAmountOutput(one) && (one.isSum || !isGrouped),
      )
      .flatMap((output) => {
        const inputs = amountInputs(output);
        const quantities = inputs.filter(({ column }) => isAmountName(column.name));
        return (output.isProduct ? [...quantities, ...inputs].slice(0, 1) : inputs).map(({ of }) => of);
      }),
  );

const queryUses = (query: SourceQuery, columns: Iterable<string>, { source }: Sources): Use[] => {
  if ('from' in query) return [{ table: query.from, role: 'strict', outcome: 'summed' }];
  const { selects, untraced, consulted } = traceQuery(query.sql, source);
  const read = [...columns].map((name) => name.toLowerCase());
  const uses = selects.flatMap((select) => {
    const carriers = carriersOf(select, read);
    return select.tables.map((traced, i): Use => {
      const use = {
        table: traced.table.name,
        traced,
        outcome: select.isGrouped ? 'summed' : 'moved',
      } as const;
      if (carriers.has(traced)) return { ...use, role: 'strict' };
      if (i === 0) return { ...use, role: 'shown', mayRepeat: carriers.size > 0 };
      // Without amounts, nothing tells which table's rows the query is about.
      return carriers.size === 0
        ? { ...use, role: 'shown', mayRepeat: true }
        : { ...use, role: 'reference', outcome: 'referenced', mayRepeat: true };
    });
  });
  return [
    ...uses,
    ...untraced.map(({ name }): Use => ({ table: name, role: 'untraced', outcome: 'unaccounted' })),
    ...consulted.map(({ name }): Use => ({ table: name, role: 'reference', outcome: 'referenced' })),
  ];
};

const copyUses = (entry: TablePlan, { source }: Sources, { relation, ident }: SqlNames): Use[] => {
  const own: Use = { table: entry.from, role: 'shown', outcome: 'copied' };
  const table = tableOf(source, entry.from);
  if (!table) return [own];
  const { where, merge = [] } = entry;
  if (where) own.traced = { table, relation: relation(table), alias: '', own: [where], filters: [where] };
  const joined = merge.flatMap(({ table: name, on }): Use | [] => {
    const other = tableOf(source, name);
    if (!other) return [];
    const keys = on.map(ident).join(', ');
    const main = `(SELECT ${keys}, (${where ?? '1 = 1'}\n) AS perennial_kept FROM ${relation(table)}) AS perennial_main`;
    const alone = `${relation(other)} AS perennial_other`;
    const hasAmounts = entry.columns.some(({ to, value }) =>
      [...columnsRead({ ...entry, splits: [], rules: [], columns: [{ to, value }] })].some(
        (read) => read.startsWith(`${name}.`) && [to, read.slice(name.length + 1)].some(isAmountName),
      ),
    );
    return {
      table: name,
      role: hasAmounts ? 'strict' : 'shown',
      outcome: 'moved',
      mayRepeat: !hasAmounts,
      traced: {
        table: other,
        relation: alone,
        alias: 'perennial_other',
        own: [],
        joined: `${main} JOIN ${alone} USING (${keys})`,
        filters: ['perennial_kept'],
      },
    };
  });
  return [own, ...joined];
};

/** The origins of an entry's quantities and amounts. */
const amountOrigins = (entry: TablePlan, sources: Sources): Origin[] =>
  entry.columns.flatMap((mapping) => {
    const origins = originsOf(sources, entry, mapping);
    return isAmountMapping(mapping.to, origins) && !isNotAdditive(mapping.to) ? origins : [];
  });

export const idOfLookup = ({ table, by, value }: LookupExpression): string => lookupId(table, by, value);

/** The lookups whose values arrive unchanged as amounts. One that the entry uses with several keys cannot be counted. */
export const amountLookups = (entry: TablePlan, sources: Sources): LookupExpression[] => {
  const all = expressionsOf(entry).flatMap((one) => ('lookup' in one ? one.lookup : []));
  if (all.length === 0) return [];
  const hasOneKey = (lookup: LookupExpression): boolean =>
    all.every(
      (one) =>
        idOfLookup(one) !== idOfLookup(lookup) || JSON.stringify(one.key) === JSON.stringify(lookup.key),
    );
  const plain = amountOrigins(entry, sources).flatMap(({ lookup, isPlain }) => (isPlain && lookup) || []);
  return [...new Map(plain.filter(hasOneKey).map((one) => [idOfLookup(one), one])).values()];
};

const lookupUses = (entry: TablePlan, sources: Sources): Use[] => {
  const counted = amountLookups(entry, sources);
  return [...Map.groupBy(lookupsOf(entry), ({ table }) => table)].flatMap(([table, lookups]): Use[] => {
    const query = sources.plan.queries?.find(({ name }) => name === table);
    const values = lookups.map(({ value }) => value);
    const fetched = counted
      .filter((lookup) => lookup.table === table)
      .map((lookup): Use => ({ table, role: 'strict', outcome: 'moved', lookup }));
    if (query) return [...queryUses(query, values, sources), ...fetched];
    return fetched.length > 0 ? fetched : [{ table, role: 'reference', outcome: 'referenced' }];
  });
};

/** The tables behind the views that amounts pass through. */
const viewUses = (entry: TablePlan, sources: Sources): Use[] => {
  if (!sources.views?.size) return [];
  const passed = amountOrigins(entry, sources).flatMap(({ views = [] }) => views);
  return [...Map.groupBy(passed, ({ table }) => table)].flatMap(([view, columns]) => {
    const query = { name: view, sql: sources.views?.get(view) ?? '' };
    const read = columns.map(({ column }) => column);
    return queryUses(query, read, sources).map((use) => ({ ...use, view }));
  });
};

export const usesOf = (entry: TablePlan, sources: Sources, names: SqlNames): Use[] => {
  const query = sources.plan.queries?.find(({ name }) => name === entry.from);
  return [
    ...(query ? queryUses(query, columnsRead(entry), sources) : copyUses(entry, sources, names)),
    ...lookupUses(entry, sources),
    ...viewUses(entry, sources),
  ];
};
