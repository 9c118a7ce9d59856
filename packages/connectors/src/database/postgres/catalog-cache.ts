/**
 * Avoids re-reading the definitions of tables that have not changed. With thousands of tables, each reading takes about a
 * second, in every sync round and in four steps of the freeze.
 */
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { isUserSchema } from './identifier.ts';
import { textRows } from './session.ts';

/** Both databases of two runs. */
const maxCached = 4;

const cache = new Map<string, TableInfo[]>();

/** DDL gives each catalogue row that it writes a new `xmin`. */
const versionOf = (catalog: string, condition = 'true', value = 'xmin::text'): string =>
  `(SELECT count(*) || ':' || coalesce(sum(hashtext(${value})), 0) FROM ${catalog} WHERE ${condition})`;

/** Covers every catalogue and setting that `readTables` depends on. It must be extended together with those queries. */
const versionSql = (schema: string): string => {
  const isListed = (column: string): string => `${column} IN (SELECT oid FROM listed)`;
  const parts = [
    // By content, because the freeze's triggers and the application's grants also write these rows.
    `(SELECT md5(string_agg(concat_ws(' ', oid, relname, relnamespace, relkind, relpersistence, relreplident, length(reltuples::bigint::text)), ',' ORDER BY oid)) FROM listed)`,
    versionOf('pg_attribute', `attnum > 0 AND ${isListed('attrelid')}`),
    // Older servers mark an index as valid in place.
    versionOf('pg_index', isListed('indrelid'), "xmin || ' ' || indisvalid"),
    versionOf('pg_constraint', isListed('conrelid')),
    versionOf('pg_rewrite', isListed('ev_class')),
    versionOf('pg_trigger', 'tginitdeferred AND NOT tgisinternal'),
    versionOf('pg_type', 'typnamespace IN (SELECT oid FROM space)'),
    versionOf('pg_enum'),
    versionOf('pg_inherits'),
    versionOf('pg_depend', "classid = 'pg_class'::regclass AND deptype = 'e'"),
    versionOf('space', 'true', "oid || ' ' || nspname"),
    '(SELECT rolreplication OR rolsuper FROM pg_roles WHERE rolname = current_user)',
    "current_setting('search_path'), current_setting('lc_monetary'), current_setting('client_encoding')",
    // Tells servers apart, and covers the settings that need a restart.
    'pg_postmaster_start_time(), inet_server_port(), current_database(), current_user',
  ];
  return `WITH space AS (SELECT oid, nspname FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$|perennial$)' OR ${isUserSchema(schema, 'nspname')}),
    listed AS (
      SELECT oid, relname, relnamespace, relkind, relpersistence, relreplident, reltuples FROM pg_class
      WHERE relkind IN ('r', 'p', 'f', 'v', 'm') AND relnamespace IN (SELECT oid FROM space))
    SELECT ${parts.join(', ')}`;
};

/**
 * Calls `read` unless the schema's tables are as they were at an earlier call. Their `rows` may then be outdated, but less
 * than tenfold if the server has statistics. Callers share the result and must not change it.
 */
export const cachedTables = async (
  client: pg.Client,
  schema: string,
  read: () => Promise<TableInfo[]>,
): Promise<TableInfo[]> => {
  // Read first, so that a change during `read` leaves an entry that no later version matches.
  const key = JSON.stringify([schema, await textRows(client, versionSql(schema))]);
  const tables = cache.get(key) ?? (await read());
  cache.delete(key);
  cache.set(key, tables);
  for (const old of [...cache.keys()].slice(0, -maxCached)) cache.delete(old);
  return tables;
};
