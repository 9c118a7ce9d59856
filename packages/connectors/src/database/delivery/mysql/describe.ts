import { maxExistingKeys } from '@perennial/domain/delivery/migration/draft/existing-rows';
import type { SchemaInfo, TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { withComments } from '../../mapping/comments.ts';
import { catalogColumns } from '../../mysql/catalog.ts';
import { ident, literal } from '../../mysql/identifier.ts';
import { introspect } from '../../mysql/introspect.ts';
import type { CatalogColumn } from '../../mysql/kinds.ts';
import type { MirrorTable } from '../port.ts';
import { exactDefault, isCounter, mirrorColumn } from './mirror-column.ts';
import { hasCode, type Session } from './session.ts';
import { selectSql } from './values.ts';

export type Table = MirrorTable & { catalog: CatalogColumn[] };

export const createSql = async ({ query }: Session, table: string): Promise<string> =>
  (await query(`SHOW CREATE TABLE ${ident(table)}`))[0]?.[1] ?? '';

/** MySQL caches information_schema's AUTO_INCREMENT for a day. */
export const nextNumber = async (session: Session, table: string): Promise<string> =>
  /^\) [^'\n]*AUTO_INCREMENT=(\d+)/m.exec(await createSql(session, table))?.[1] ?? '1';

const tableOf = (
  { name, primaryKey, uniques, foreignKeys }: TableInfo,
  catalog: CatalogColumn[],
  isMariadb: boolean,
): Table => {
  const columns = catalog.map((column) => mirrorColumn(column, isMariadb));
  const required = columns.flatMap((column) => (column.nullable ? [] : column.name));
  const key =
    [primaryKey, ...uniques].find(
      (one) => one.length > 0 && one.every((column) => required.includes(column)),
    ) ?? [];
  // Placeholders would collide where MySQL's own defaults do not.
  const inexact = catalog.flatMap((column, i) =>
    columns[i]?.default && !exactDefault(column, isMariadb) ? column.name : [],
  );
  const mirrored = uniques.filter((one) => one !== key && !one.some((column) => inexact.includes(column)));
  return { name, columns, key, uniques: mirrored, foreignKeys, catalog };
};

/** Without counters, which take a query for each table. */
export const readTables = async ({ client, database }: Session, only?: readonly string[]) => {
  const info = await introspect(client, database, only);
  const columns = Map.groupBy(await catalogColumns(client, database, only), ({ table }) => table);
  const tables = info.tables
    .filter(({ view }) => !view)
    .map((table) => tableOf(table, columns.get(table.name) ?? [], /mariadb/i.test(info.version)));
  return { info, tables };
};

/** `validate` names the missing privilege. */
export const unlessDenied = <T>(work: Promise<T>, otherwise: T): Promise<T> =>
  work.catch((error: unknown) => {
    if (hasCode(error, 'ER_TABLEACCESS_DENIED_ERROR', 'ER_COLUMNACCESS_DENIED_ERROR')) return otherwise;
    throw error;
  });

export const describe = async (session: Session, only: readonly string[]): Promise<Table[]> => {
  const { tables } = await readTables(session, only);
  for (const table of tables) {
    const column = table.catalog.find(isCounter)?.name;
    if (column) table.counter = { column, next: await unlessDenied(nextNumber(session, table.name), '1') };
  }
  return tables;
};

/** The whole database with the types of its mirror, against which a plan is drafted. */
export const describeForDraft = async (session: Session): Promise<SchemaInfo> => {
  const { info, tables } = await readTables(session);
  const estimates = new Map(info.tables.map(({ name, rows }) => [name, rows]));
  const described: TableInfo[] = [];
  for (const { name, columns, key, uniques, foreignKeys, catalog } of tables) {
    const shown =
      key.length > 0 ? catalog.filter((column) => key.includes(column.name)) : catalog.slice(0, 1);
    const order = key.map(ident).join(', ') || 'NULL';
    const sql = `SELECT ${shown.map(selectSql).join(', ')} FROM ${ident(name)} t ORDER BY ${order} LIMIT ${maxExistingKeys + 1}`;
    const first = await unlessDenied(session.query(sql), []);
    described.push({
      name,
      columns: columns.map(({ default: _default, check: _check, ...column }) => column),
      primaryKey: key,
      uniques,
      foreignKeys,
      rows: estimates.get(name) ?? -1,
      ...(first.length > 0 && {
        existingKeys: first.map((row) => row.join('/').slice(0, 40).toWellFormed()),
      }),
    });
  }
  const inDatabase = `TABLE_SCHEMA = ${literal(session.database)}`;
  const comments = await session.query(
    `SELECT TABLE_NAME, NULL, TABLE_COMMENT FROM information_schema.TABLES WHERE ${inDatabase} UNION ALL
     SELECT TABLE_NAME, COLUMN_NAME, COLUMN_COMMENT FROM information_schema.COLUMNS WHERE ${inDatabase}`,
  );
  return { ...info, tables: withComments(described, comments) };
};
