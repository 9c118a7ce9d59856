/** Reads the definitions of the views that a plan reads, so that their amounts can be traced to tables. */
import { tablesIn, tokensIn } from '@perennial/domain/delivery/migration/query/tables';
import type { SchemaInfo, TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { isUnavailable } from '../is-unavailable.ts';
import * as mysql from '../mysql/identifier.ts';
import * as postgres from '../postgres/identifier.ts';
import type { SourceSql } from './source.ts';

/** MySQL shows an empty definition to a user without `SHOW VIEW`. Undefined also if the view reads another database. */
const mysqlDefinition = async (
  sql: SourceSql,
  source: SchemaInfo,
  view: TableInfo,
): Promise<string | undefined> => {
  const [[database, qualified] = []] = await sql.ask(
    `SELECT TABLE_SCHEMA, VIEW_DEFINITION FROM information_schema.VIEWS
     WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ${mysql.literal(view.name)}`,
    1,
  );
  if (!database || !qualified) return undefined;
  const definition = qualified.replaceAll(`${mysql.ident(database)}.`, '');
  // Every remaining qualifier must be a table or an alias of the statement.
  const paths = tokensIn(source, definition).map(({ path }) => path);
  const names = new Set(paths.flatMap((path) => (path.length === 1 ? path : [])));
  return paths.every(([first = '', second]) => second === undefined || names.has(first))
    ? definition
    : undefined;
};

const postgresDefinition = async (sql: SourceSql, view: TableInfo): Promise<string | undefined> => {
  const [row] = await sql.ask(
    `SELECT pg_get_viewdef(${postgres.literal(sql.relation(view))}::regclass, true)`,
    1,
  );
  return row?.[0] ?? undefined;
};

/** A user may be allowed to read a view, but not its tables. */
const canRead = async (sql: SourceSql, table: TableInfo): Promise<boolean> => {
  try {
    await sql.ask(`SELECT * FROM ${sql.relation(table)} WHERE 1 = 0`, 1);
    return true;
  } catch (error) {
    if (isUnavailable(error)) throw error;
    return false;
  }
};

/** By name, for these views and those that they read. A view is left out unless its definition and its tables can be read. */
export const viewDefinitions = async (
  sql: SourceSql,
  source: SchemaInfo,
  tables: readonly TableInfo[],
): Promise<Map<string, string>> => {
  const definitions = new Map<string, string>();
  const pending = new Set(tables);
  for (const view of pending) {
    if (!view.view || view.query) continue;
    const definition = await (sql.isMysql
      ? mysqlDefinition(sql, source, view)
      : postgresDefinition(sql, view));
    const read = definition ? tablesIn(source, tokensIn(source, definition)) : [];
    // A recursive view names itself.
    let isTraceable = read.length > 0 && !read.includes(view);
    for (const table of read) isTraceable &&= await canRead(sql, table);
    if (!definition || !isTraceable) continue;
    definitions.set(view.name, definition);
    for (const table of read) pending.add(table);
  }
  return definitions;
};
