/** Writes out what a plan leaves to the databases: the columns that are paired by name, and the capture method. */

import { columnOf, isSkippedByVersion1 } from '../check/find.ts';
import type { ColumnInfo, SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { tableName } from '../schema-info/table-name.ts';
import { methodOf } from './delta-method.ts';
import type { ColumnPlan, Plan, TablePlan } from './rules.ts';
import { isFileSource } from './source-kind.ts';

type Settings = Pick<Plan, 'version' | 'exclude' | 'zeroDatesAsNull'>;

const isDate = ({ kind }: ColumnInfo): boolean => kind === 'date' || kind.startsWith('timestamp');

/** The mapping of every column that both tables have under one name. */
export const sameNameColumns = (settings: Settings, from: TableInfo, to: TableInfo): ColumnPlan[] =>
  to.columns.flatMap((column): ColumnPlan[] => {
    const { name } = column;
    const source = columnOf(from, name);
    const excluded = settings.exclude?.some(({ columns }) => columns?.includes(`${from.name}.${name}`));
    if (source === undefined || excluded) return [];
    if (settings.version === 1 && isSkippedByVersion1(to, column)) return [];
    const copied = { to: name, value: { from: name } };
    return settings.zeroDatesAsNull && isDate(source) && isDate(column) && column.nullable
      ? [{ ...copied, rules: [{ id: 'zero-date', action: 'fix', fix: 'null-if-zero-date' }] }]
      : [copied];
  });

/** Plans may name a table of the default schema that has a dot in its name without the schema in front. */
const finder = ({ engine, tables }: SchemaInfo, schema = 'public') => {
  const byName = new Map(tables.map((table) => [table.name, table]));
  return (table: string): TableInfo | undefined =>
    byName.get(table) ??
    (engine === 'postgres' ? byName.get(tableName(schema, { schema, table })) : undefined);
};

/** Whether `expandPlan` may change what these tables read and write, or with `namesOnly` their names. */
export const needsExpansion = (tables: readonly TablePlan[], namesOnly = false): boolean =>
  tables.some(
    ({ from, to, otherColumns }) =>
      (otherColumns !== undefined && !namesOnly) || `${from}${to}`.includes('.'),
  );

/** A table that one of the schemas lacks stays as it is. */
export const expandPlan = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Plan => {
  const inSource = finder(source, isFileSource(plan.source) ? undefined : plan.source.schema);
  const inTarget = finder(target, plan.target.schema);
  const tables = plan.tables.map((table): TablePlan => {
    const [from, to] = [inSource(table.from), inTarget(table.to)];
    if (from === undefined || to === undefined) return table;
    const { otherColumns, columns, ...rest } = table;
    const paired = otherColumns === undefined ? [] : sameNameColumns(plan, from, to);
    const others = paired.filter((column) => columns.every((one) => one.to !== column.to));
    const expanded = { ...rest, from: from.name, to: to.name, columns: [...columns, ...others] };
    const by = methodOf(plan, expanded, { ...source, tables: [from] }) === 'log' ? 'log' : 'none';
    return plan.loadOnly ? expanded : { delta: { by }, ...expanded };
  });
  return { ...plan, tables };
};
