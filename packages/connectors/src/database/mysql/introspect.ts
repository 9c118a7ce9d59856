/** The schema of a MySQL or MariaDB database in the form all engines share. Source: reference manuals, "information_schema". */
import type {
  ColumnInfo,
  ForeignKey,
  SchemaInfo,
  TableInfo,
} from '@perennial/domain/delivery/migration/schema-info/rules';
import { msg } from '@perennial/messages/message';
import { isOwnObject } from '../own-objects.ts';
import { setupFault } from '../source-error.ts';
import { catalogColumns, tablesIn } from './catalog.ts';
import { literal } from './identifier.ts';
import { inventory } from './inventory.ts';
import { type CatalogColumn, kindOf } from './kinds.ts';
import { takesAnyBytes } from './read-column.ts';
import { type MysqlSession, textRows } from './session.ts';

const numeric = new Set(['tinyint', 'smallint', 'mediumint', 'int', 'bigint', 'decimal', 'float', 'double']);

/** `enum('a','it''s')` */
const labelsOf = (type: string): string[] =>
  [...type.matchAll(/'((?:[^']|'')*)'/g)].map(([, label]) => (label ?? '').replaceAll("''", "'"));

export const columnOf = (column: CatalogColumn): ColumnInfo => {
  const { name, type, dataType, nullable, extra, generation, length, precision, scale } = column;
  const kind = kindOf(column);
  const bits = dataType === 'bit' ? precision : undefined;
  const size = kind === 'text' || kind === 'bytes' ? length : bits;
  const increments = extra.includes('auto_increment');
  return {
    name,
    type: column.checkedJson ? 'json' : type,
    kind,
    nullable,
    ...(size === undefined ? {} : { length: size }),
    ...(kind === 'decimal' && precision !== undefined ? { precision } : {}),
    ...(kind === 'decimal' && scale !== undefined ? { scale } : {}),
    ...(takesAnyBytes(column.charset) ? { anyBytes: true } : {}),
    ...(/^(var)?char$/.test(dataType) &&
      !/(nopad|0900)_bin$/.test(column.collation ?? '') && { looseEquality: true }),
    ...(dataType === 'enum' ? { labels: labelsOf(type) } : {}),
    ...(numeric.has(dataType) && / unsigned\b/.test(type) ? { unsigned: true } : {}),
    // MariaDB writes the default of a column that has none as the word NULL.
    hasDefault: increments || (column.default !== null && column.default !== 'NULL'),
    generated: generation !== '',
  };
};

const tablesSql = (where: string) =>
  `SELECT TABLE_NAME, TABLE_ROWS, DATA_LENGTH + INDEX_LENGTH, TABLE_TYPE FROM information_schema.TABLES
   WHERE ${where} AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED', 'VIEW') ORDER BY TABLE_NAME`;

const withTablesSql = `SELECT DISTINCT TABLE_SCHEMA FROM information_schema.TABLES
  WHERE TABLE_TYPE = 'BASE TABLE' AND TABLE_SCHEMA NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys') ORDER BY 1`;

/** One row per index column. Prefix and expression indexes do not count as unique keys. */
const keysSql = (where: string) =>
  `SELECT TABLE_NAME, INDEX_NAME, COLUMN_NAME, SUB_PART FROM information_schema.STATISTICS
   WHERE ${where} AND NON_UNIQUE = 0 ORDER BY TABLE_NAME, INDEX_NAME, SEQ_IN_INDEX`;

const foreignSql = (where: string) =>
  `SELECT TABLE_NAME, CONSTRAINT_NAME, COLUMN_NAME, REFERENCED_TABLE_NAME, REFERENCED_COLUMN_NAME FROM information_schema.KEY_COLUMN_USAGE
   WHERE ${where} AND REFERENCED_TABLE_SCHEMA = TABLE_SCHEMA ORDER BY TABLE_NAME, CONSTRAINT_NAME, ORDINAL_POSITION`;

/** A key whose actions the user may not see counts as cascading. The parent may be in another database. */
const cascadedSql = (where: string) =>
  `SELECT k.TABLE_NAME FROM information_schema.KEY_COLUMN_USAGE k
   WHERE ${where} AND k.REFERENCED_TABLE_NAME IS NOT NULL AND (k.TABLE_NAME, k.CONSTRAINT_NAME) NOT IN (
     SELECT TABLE_NAME, CONSTRAINT_NAME FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE ${where.replace('TABLE_SCHEMA', 'CONSTRAINT_SCHEMA')}
     AND UPDATE_RULE IN ('RESTRICT', 'NO ACTION') AND DELETE_RULE IN ('RESTRICT', 'NO ACTION'))`;

type Row = (string | null)[];
const grouped = (rows: readonly Row[]): Row[][] => [
  ...Map.groupBy(rows, ([table, name]) => `${table}\0${name}`).values(),
];

/** Tables and views of one database, or `only` these. Rejects where there is no such database, naming those there are. */
export const introspect = async (
  client: MysqlSession,
  database: string,
  only?: readonly string[],
): Promise<SchemaInfo> => {
  const [about] = await textRows(
    client,
    `SELECT VERSION(), DEFAULT_CHARACTER_SET_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME = ${literal(database)}`,
  );
  if (about === undefined) {
    const all = await textRows(
      client,
      "SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys') ORDER BY 1",
    );
    throw setupFault(msg('source.noDatabase', { database, names: all.flat().map(String) }));
  }
  const where = tablesIn(database, only);
  const tables = (await textRows(client, tablesSql(where))).filter(([name]) => !isOwnObject(name ?? ''));
  const elsewhere = tables.length === 0 && !only ? await textRows(client, withTablesSql) : [];
  const columns = Map.groupBy(await catalogColumns(client, database, only), ({ table }) => table);
  const keys = grouped(await textRows(client, keysSql(where))).filter((key) =>
    key.every(([, , column, part]) => column !== null && part === null),
  );
  const foreign = grouped(await textRows(client, foreignSql(where)));
  const cascaded = new Set((await textRows(client, cascadedSql(where))).flat());
  const keysOf = (table: string, primary: boolean): string[][] =>
    keys
      .filter((key) => key[0]?.[0] === table && (key[0]?.[1] === 'PRIMARY') === primary)
      .map((key) => key.map((row) => row[2] ?? ''));
  const stored = tables.flatMap(([name, , , type]) =>
    type === 'VIEW' ? [] : (columns.get(name ?? '') ?? []),
  );
  return {
    engine: 'mysql',
    version: about[0] ?? '',
    encoding: about[1] ?? '',
    ...(tables.length === 0 ? { elsewhere: elsewhere.map(([name]) => name ?? '') } : {}),
    ...(only ? {} : await inventory(client, database, stored)),
    tables: tables.map(([name, rows, bytes, type]): TableInfo => {
      const table = name ?? '';
      return {
        name: table,
        ...(type === 'VIEW' ? { view: true } : {}),
        columns: (columns.get(table) ?? []).map(columnOf),
        primaryKey: keysOf(table, true)[0] ?? [],
        uniques: keysOf(table, false),
        foreignKeys: foreign
          .filter((key) => key[0]?.[0] === table)
          .map(
            (key): ForeignKey => ({
              columns: key.map((row) => row[2] ?? ''),
              table: key[0]?.[3] ?? '',
              references: key.map((row) => row[4] ?? ''),
            }),
          ),
        ...(cascaded.has(table) ? { changedByCascade: true } : {}),
        rows: rows === null || rows === undefined ? -1 : Number(rows),
        ...(bytes === null || bytes === undefined ? {} : { bytes: Number(bytes) }),
      };
    }),
  };
};
