/** Follows a target column back to the source columns that its amounts come from. */
import { columnOf, tableOf } from '../check/find.ts';
import { allExpressions } from '../expression/lookup.ts';
import type { ColumnPlan, Expression, Plan, SourceQuery, TablePlan } from '../plan/rules.ts';
import { tablesOfQuery } from '../query/tables.ts';
import { type Output, traceQuery } from '../query/trace.ts';
import type { ColumnInfo, SchemaInfo } from '../schema-info/rules.ts';
import { isZeroText } from '../value/amount.ts';
import { isAmountName, isFractional, isNotAdditive, isNumeric } from './amount-names.ts';

export type Sources = {
  plan: Pick<Plan, 'queries'>;
  source: SchemaInfo;
  /** The SQL of the views that can be traced, by name. Any other view counts as a table. */
  views?: ReadonlyMap<string, string> | undefined;
};

export type SourceColumn = { table: string; column: string };

export type Origin = SourceColumn & {
  /** Apart from `factor`, each value arrives as it is, alone or in a sum. */
  isPlain: boolean;
  isSum?: boolean | undefined;
  isMergedBySum?: boolean;
  /** The entry's name for the value. */
  read?: string;
  factor?: string;
  /** The columns of the views that the value passes through. */
  views?: SourceColumn[] | undefined;
  /** Set if the entry fetches the value by this lookup. */
  lookup?: LookupExpression | undefined;
};

export type LookupExpression = Extract<Expression, { lookup: unknown }>['lookup'];

/** The inputs of a formula without those that only steer it, such as a direction or a state. */
export const amountInputs = ({ inputs }: Output): Output['inputs'] =>
  inputs.length === 1
    ? inputs
    : inputs.filter(
        ({ column }) => isAmountName(column.name) || isFractional(column) || /price|价/i.test(column.name),
      );

export const isAmountOutput = ({ name, isSum, inputs }: Output): boolean =>
  isSum ||
  isAmountName(name) ||
  inputs.some(
    ({ column }) =>
      isAmountName(column.name) || (inputs.length > 1 && isFractional(column) && !isNotAdditive(name)),
  );

/** Such as the customer's code in `balance_of(code)`, which says nothing about the amount. */
const isKey = (column: ColumnInfo): boolean =>
  !isAmountName(column.name) &&
  !/price|价/i.test(column.name) &&
  !isFractional(column) &&
  (!isNumeric(column) || isNotAdditive(column.name));

const inputsOf = (query: SourceQuery, column: string, source: SchemaInfo): Origin[] => {
  if ('from' in query)
    return query.sum.includes(column) ? [{ table: query.from, column, isPlain: true, isSum: true }] : [];
  const { selects } = traceQuery(query.sql, source);
  const origins = selects.flatMap(({ outputs, isGrouped }) =>
    outputs
      .filter(({ name }) => name.toLowerCase() === column.toLowerCase())
      .flatMap((output) =>
        amountInputs(output)
          .filter(({ column: input }) => output.isPlain || !isKey(input))
          .map((input) => ({
            table: input.of.table.name,
            column: input.column.name,
            isSum: output.isSum,
            isPlain: output.isPlain && output.isSum === isGrouped && selects.length === 1,
          })),
      ),
  );
  if (origins.length > 0) return origins;
  const namesakes = tablesOfQuery(query, source).filter((one) => columnOf(one, column));
  return namesakes.map(({ name }) => ({ table: name, column, isPlain: false }));
};

const throughViews = (sources: Sources, outer: Origin): Origin[] => {
  const { table, column } = outer;
  const sql = sources.views?.get(table);
  if (sql === undefined) return [outer];
  return inputsOf({ name: table, sql }, column, sources.source).flatMap((inner) =>
    throughViews(sources, {
      ...inner,
      isPlain: outer.isPlain && inner.isPlain,
      isSum: outer.isSum || inner.isSum,
      views: [...(outer.views ?? []), { table, column }],
    }),
  );
};

const throughQuery = (sources: Sources, table: string, column: string): Origin[] => {
  const query = sources.plan.queries?.find(({ name }) => name === table);
  const origins = query ? inputsOf(query, column, sources.source) : [{ table, column, isPlain: true }];
  return origins.flatMap((origin) => throughViews(sources, origin));
};

const isZero = (value: Expression): boolean => 'constant' in value && isZeroText(value.constant ?? '');

const byFormula = ({ table, column, isSum, views, lookup }: Origin): Origin => ({
  table,
  column,
  isSum,
  views,
  lookup,
  isPlain: false,
});

const originsIn = (sources: Sources, entry: TablePlan, value: Expression): Origin[] => {
  const inner = (one: Expression | undefined): Origin[] => (one ? originsIn(sources, entry, one) : []);
  if ('from' in value) {
    const joined = entry.merge?.find(({ table }) => value.from.startsWith(`${table}.`))?.table;
    const column = joined ? value.from.slice(joined.length + 1) : value.from;
    return throughQuery(sources, joined ?? entry.from, column).map((one) => ({ ...one, read: value.from }));
  }
  if ('convert' in value)
    return inner(value.convert.of).map((one) =>
      one.factor ? byFormula(one) : { ...one, factor: value.convert.factor },
    );
  if ('coalesce' in value) {
    const origins = value.coalesce.flatMap(inner);
    return value.coalesce.slice(1).every(isZero) ? origins : origins.map(byFormula);
  }
  if ('lookup' in value) {
    const { lookup } = value;
    return throughQuery(sources, lookup.table, lookup.value).map((one) => ({ ...one, lookup }));
  }
  if ('when' in value) return [value.when.then, value.when.else].flatMap(inner).map(byFormula);
  if ('newId' in value || 'idOf' in value || 'targetLookup' in value || 'codes' in value) return [];
  return allExpressions([value]).flatMap((one) => ('from' in one ? inner(one).map(byFormula) : []));
};

export const originsOf = (
  sources: Sources,
  entry: TablePlan,
  { value, rules = [], onMerge }: ColumnPlan,
): Origin[] => {
  const addsAmounts = rules.some((rule) => 'default' in rule && !isZeroText(rule.default));
  const origins = originsIn(sources, entry, value)
    .filter(({ table, column }) =>
      tableOf(sources.source, table)?.columns.some(({ name }) => name === column),
    )
    .map((one) => ({ ...(addsAmounts ? byFormula(one) : one), isMergedBySum: onMerge === 'sum' }));
  return [...new Map(origins.map((one) => [`${one.table}.${one.column}`, one])).values()];
};

/** Whether the names, or what the plan does with the values, make a target column a quantity or an amount. */
export const isAmountMapping = (to: string, origins: readonly Origin[]): boolean =>
  isAmountName(to) ||
  origins.some(
    ({ column, views = [], isSum, isMergedBySum, factor, lookup }) =>
      [column, ...views.map((view) => view.column)].some(isAmountName) ||
      isSum ||
      isMergedBySum ||
      (factor && !lookup),
  );
