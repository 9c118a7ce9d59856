/** What the draft of a target needs of a MySQL database beyond its columns. Source: reference manuals, "information_schema". */

import { encodingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { catalogColumns } from '../mysql/catalog.ts';
import { literal } from '../mysql/identifier.ts';
import { takesAnyBytes } from '../mysql/read-column.ts';
import { type MysqlSession, textRows } from '../mysql/session.ts';
import { recoverDefinitions } from './mysql-exact.ts';
import type { MysqlTable } from './mysql-table.ts';

type Row = (string | null)[];
const byName = (rows: readonly Row[] = []): [string, Row[]][] => [
  ...Map.groupBy(rows, ([, name]) => name ?? ''),
];

/** MySQL has checks since 8.0.16, and lists their tables elsewhere. */
const checksSql = (version: string, database: string): string | undefined => {
  if (/mariadb/i.test(version))
    return `SELECT TABLE_NAME, CONSTRAINT_NAME, CHECK_CLAUSE FROM information_schema.CHECK_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = ${database}`;
  if (version.localeCompare('8.0.16', 'en', { numeric: true }) < 0) return undefined;
  return `SELECT t.TABLE_NAME, CONSTRAINT_NAME, c.CHECK_CLAUSE FROM information_schema.CHECK_CONSTRAINTS c
    JOIN information_schema.TABLE_CONSTRAINTS t USING (CONSTRAINT_SCHEMA, CONSTRAINT_NAME)
    WHERE CONSTRAINT_SCHEMA = ${database} AND t.CONSTRAINT_TYPE = 'CHECK' AND t.ENFORCED = 'YES'`;
};

const listedTables = async (client: MysqlSession, database: string): Promise<MysqlTable[]> => {
  const version = (await textRows(client, 'SELECT VERSION()'))[0]?.[0] ?? '';
  const byTable = async (sql: string | undefined) =>
    Map.groupBy(sql === undefined ? [] : await textRows(client, sql), ([table]) => table);
  const db = literal(database);
  const columns = Map.groupBy(await catalogColumns(client, database), ({ table }) => table);
  const comments = await byTable(
    `SELECT TABLE_NAME, COLUMN_NAME, COLUMN_COMMENT FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = ${db} AND COLUMN_COMMENT <> ''`,
  );
  const indexes = await byTable(
    `SELECT TABLE_NAME, INDEX_NAME, NON_UNIQUE, INDEX_TYPE, COLUMN_NAME, SUB_PART, COLLATION FROM information_schema.STATISTICS
     WHERE TABLE_SCHEMA = ${db} ORDER BY INDEX_NAME <> 'PRIMARY', INDEX_NAME, SEQ_IN_INDEX`,
  );
  const keys = await byTable(
    `SELECT TABLE_NAME, CONSTRAINT_NAME, COLUMN_NAME, REFERENCED_TABLE_SCHEMA, REFERENCED_TABLE_NAME, REFERENCED_COLUMN_NAME
     FROM information_schema.KEY_COLUMN_USAGE WHERE TABLE_SCHEMA = ${db} AND REFERENCED_TABLE_NAME IS NOT NULL
     ORDER BY CONSTRAINT_NAME, ORDINAL_POSITION`,
  );
  const actions = await byTable(
    `SELECT TABLE_NAME, CONSTRAINT_NAME, UPDATE_RULE, DELETE_RULE FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = ${db}`,
  );
  const checks = await byTable(checksSql(version, db));
  const tables = await textRows(
    client,
    `SELECT TABLE_NAME, IF(TABLE_TYPE = 'VIEW', '', TABLE_COMMENT), TABLE_TYPE = 'SYSTEM VERSIONED' OR CREATE_OPTIONS LIKE '%partitioned%'
     FROM information_schema.TABLES WHERE TABLE_SCHEMA = ${db} ORDER BY TABLE_NAME`,
  );
  return tables.map(([name, comment, special]): MysqlTable => {
    const table = name ?? '';
    return {
      name: table,
      database,
      comment: comment ?? '',
      isMariadb: /mariadb/i.test(version),
      isSpecial: special === '1',
      columns: (columns.get(table) ?? []).map((column) => ({
        ...column,
        comment: comments.get(table)?.find((row) => row[1] === column.name)?.[2] ?? '',
      })),
      indexes: byName(indexes.get(table)).map(([index, rows]) => ({
        name: index,
        unique: rows[0]?.[2] === '0',
        method: rows[0]?.[3] ?? '',
        parts: rows.map((row) => ({
          column: row[4] ?? null,
          prefix: row[5] ?? null,
          descending: row[6] === 'D',
        })),
      })),
      foreignKeys: byName(keys.get(table)).map(([key, rows]) => {
        const [, , onUpdate, onDelete] = actions.get(table)?.find((row) => row[1] === key) ?? [];
        return {
          name: key,
          onUpdate: onUpdate ?? '',
          onDelete: onDelete ?? '',
          columns: rows.map((row) => row[2] ?? ''),
          table: `${rows[0]?.[3] === database ? '' : `${rows[0]?.[3]}.`}${rows[0]?.[4]}`,
          references: rows.map((row) => row[5] ?? ''),
        };
      }),
      checks: (checks.get(table) ?? []).map(([, check, clause]) => ({
        name: check ?? '',
        clause: clause ?? '',
      })),
    };
  });
};

/** The `wanted` tables and views. */
export const mysqlTables = async (
  client: MysqlSession,
  database: string,
  wanted: ReadonlySet<string>,
  settings: TextSettings,
): Promise<MysqlTable[]> => {
  const tables = (await listedTables(client, database)).filter(({ name }) => wanted.has(name));
  const encodingOf = encodingsOf(settings, 'latin1');
  for (const table of tables) {
    await recoverDefinitions(client, table);
    for (const column of table.columns) {
      const encoding = encodingOf(table.name, column.name);
      if (takesAnyBytes(column.charset) && `${encoding}` !== 'latin1') column.encoding = encoding;
    }
  }
  return tables;
};
