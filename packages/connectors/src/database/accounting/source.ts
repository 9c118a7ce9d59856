/** Has the source count and sum the rows of a table that filters and joins leave out or repeat. */
import type { TracedTable } from '@perennial/domain/delivery/migration/query/trace';
import type { SqlNames } from '@perennial/domain/delivery/migration/reconciliation/uses';
import type {
  ColumnInfo,
  SchemaInfo,
  TableInfo,
} from '@perennial/domain/delivery/migration/schema-info/rules';
import {
  type Amount,
  addAmounts,
  multiplyAmounts,
  parseDisplayedAmount,
  zeroAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import { msg } from '@perennial/messages/message';
import * as mysql from '../mysql/identifier.ts';
import type { SourcePort } from '../ports.ts';
import * as postgres from '../postgres/identifier.ts';
import { setupFault } from '../source-error.ts';
import type { QueryRows } from '../verify/verify-invariant.ts';

export type SourceSql = SqlNames & { port: SourcePort; ask: QueryRows; isMysql: boolean };

export const sourceSql = (
  port: SourcePort,
  ask: QueryRows,
  engine: SchemaInfo['engine'],
  schema = 'public',
): SourceSql => {
  if (engine === 'mysql')
    return { port, ask, isMysql: true, ident: mysql.ident, relation: ({ name }) => mysql.ident(name) };
  const relation = ({ name, children }: TableInfo): string =>
    port.relation?.(name) ?? `${children?.length ? 'ONLY ' : ''}${postgres.qualified(schema, name)}`;
  return { port, ask, isMysql: false, ident: postgres.ident, relation };
};

/** A server adds other types inexactly, or reads `1,200` as 1, so the worker adds those. */
const isExact = ({ kind, type }: ColumnInfo): boolean =>
  (kind === 'integer' || kind === 'decimal') && type !== 'money';

const { signal } = new AbortController();

/** Undefined if the column has no number. Other text counts as nothing: no numeric column accepts it. */
export const sumOfTable = async (
  sql: SourceSql,
  table: TableInfo,
  column: ColumnInfo,
): Promise<Amount | undefined> => {
  // Only a database has all its rows in SQL.
  if (sql.port.inspect && isExact(column)) {
    const [row] = await sql.ask(`SELECT sum(${sql.ident(column.name)}) FROM ${sql.relation(table)}`, 1);
    return parseDisplayedAmount(row?.[0] ?? '');
  }
  let sum: Amount | undefined;
  for await (const batch of sql.port.read({ table: table.name, columns: [column.name], key: [] }, {}, signal))
    batch.each(([value]) => {
      const amount = typeof value === 'string' ? parseDisplayedAmount(value) : undefined;
      if (amount) sum = addAmounts(sum ?? zeroAmount, amount);
    });
  return sum;
};

const deviations = ['filtered', 'filteredNull', 'dropped', 'repeated'] as const;

/** `amount` is what these rows add to the table's sum: negative for those that are left out. */
export type Deviations = Record<(typeof deviations)[number], { rows: number; amount: Amount }>;

const all = (conditions: readonly string[]): string =>
  `(${['1 = 1', ...conditions.map((one) => `(${one}\n)`)].join(' AND ')})`;

const flags = (conditions: readonly string[], name: string): string =>
  `CASE WHEN ${all(conditions)} THEN 1 ELSE 0 END AS ${name}, CASE WHEN ${all(conditions)} IS NULL THEN 1 ELSE 0 END AS ${name}_null`;

/** Without a key, equal rows are counted together, since a join treats them alike. */
const identityOf = ({ isMysql, ident }: SourceSql, { view, primaryKey, columns }: TableInfo): string[] => {
  if (!isMysql && !view) return ['tableoid', 'ctid'];
  return (primaryKey.length > 0 ? primaryKey : columns.map(({ name }) => name)).map(ident);
};

/** One line for each row, or set of `n` equal rows, that arrives `extra` times too often or too seldom. */
const deviatingRows = (
  sql: SourceSql,
  { table, relation, alias, own, joined, filters }: TracedTable,
  value: string,
): string => {
  if (joined === undefined)
    return `SELECT CASE WHEN ${all(filters)} IS NULL THEN 'filteredNull' ELSE 'filtered' END AS kind, 1 AS n, -1 AS extra, ${value} AS v
      FROM ${relation} WHERE ${all(filters)} IS NOT TRUE`;
  const identity = identityOf(sql, table);
  const keys = identity.map((column, i) => `${alias}.${column} AS k${i}`).join(', ');
  return `SELECT CASE WHEN sum(kept) > sum(present) THEN 'repeated'
        WHEN sum(own_null) > 0 THEN 'filteredNull' WHEN sum(own) = 0 THEN 'filtered'
        WHEN count(*) = sum(present) THEN 'dropped'
        WHEN sum(kept_null) > 0 THEN 'filteredNull' ELSE 'filtered' END AS kind,
      sum(present) AS n, sum(kept) - sum(present) AS extra, v
    FROM (SELECT ${keys}, ${value} AS v, 1 AS present, ${flags(own, 'own')}, 0 AS kept, 0 AS kept_null FROM ${relation}
      UNION ALL SELECT ${keys}, ${value}, 0, 0, 0, ${flags(filters, 'kept')} FROM ${joined}) AS both_sides
    GROUP BY ${identity.map((_, i) => `k${i}`).join(', ')}, v HAVING sum(present) > 0 AND sum(kept) <> sum(present)`;
};

/** Whether a join without filters keeps every row, and each only once unless it `mayRepeat`. Much cheaper than `deviationsOf`. */
export const keepsEveryRow = async (
  sql: SourceSql,
  traced: TracedTable,
  mayRepeat = false,
): Promise<boolean> => {
  const { table, relation, alias, joined, filters, having } = traced;
  const [key] =
    table.primaryKey.length === 1 ? table.primaryKey.map(sql.ident) : identityOf(sql, table).slice(-1);
  if (joined === undefined || filters.length > 0 || having) return false;
  const [[arrived, distinct, rows] = []] = await sql.ask(
    `SELECT count(${alias}.${key}), count(DISTINCT ${alias}.${key}), (SELECT count(*) FROM ${relation}) FROM ${joined}`,
    1,
  );
  return distinct === rows && (mayRepeat || arrived === rows);
};

const maxValues = 1_000_000;

/** The rows in the groups that HAVING rejects. The query's own columns stay, because GROUP BY may refer to them. */
const rejectedGroups = (
  { columns, groups, condition }: NonNullable<TracedTable['having']>,
  value: string,
): string =>
  `SELECT 'filtered', sum(perennial_n), -sum(perennial_v), 1 FROM (
     SELECT ${columns}, count(*) AS perennial_n, sum(${value}) AS perennial_v ${groups} HAVING (${condition}) IS NOT TRUE) AS rejected`;

export const deviationsOf = async (
  sql: SourceSql,
  traced: TracedTable,
  column?: ColumnInfo,
): Promise<Deviations> => {
  const none = { rows: 0, amount: zeroAmount };
  const found: Deviations = { filtered: none, filteredNull: none, dropped: none, repeated: none };
  const add = async (query: string): Promise<void> => {
    const lines = await sql.ask(query, maxValues + 1);
    if (lines.length > maxValues)
      throw setupFault(msg('mapping.tooManyGroups', { table: traced.table.name, max: maxValues }));
    for (const [name, rows, value, times] of lines) {
      const kind = deviations.find((one) => one === name) ?? 'filtered';
      const amount = multiplyAmounts(parseDisplayedAmount(value ?? '') ?? zeroAmount, {
        units: BigInt(times ?? 0),
        scale: 0,
      });
      found[kind] = { rows: found[kind].rows + Number(rows), amount: addAmounts(found[kind].amount, amount) };
    }
  };
  const value = column ? [traced.alias, sql.ident(column.name)].filter(Boolean).join('.') : '0';
  const rows = `FROM (${deviatingRows(sql, traced, value)}) AS deviating`;
  // MySQL refuses to multiply an unsigned column by a negative integer.
  const signed = 'CAST(extra AS DECIMAL(20)) * v';
  await add(
    !column || isExact(column)
      ? `SELECT kind, sum(n), sum(${signed}), 1 ${rows} GROUP BY kind`
      : `SELECT kind, sum(n), v, sum(extra) ${rows} GROUP BY kind, v`,
  );
  // A repeated row may be in several groups.
  if (traced.having && found.repeated.rows === 0) await add(rejectedGroups(traced.having, value));
  return found;
};
