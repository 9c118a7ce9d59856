/** Which of a tenant's runs have loaded which rows of the target. */
import type pg from 'pg';
import { loadedRows, type SharedTable } from '../mapping/ownership.ts';
import { registeredTables } from '../mapping/shared-tables.ts';
import { qualified } from '../postgres/identifier.ts';
import { names } from '../postgres/names.ts';
import { textRows } from '../postgres/session.ts';
import { rightsOn } from '../probe/inspect-target.ts';
import { hasReloadLedger } from './ledger.ts';

/** One run's part of one target table. */
export type TableLoad = {
  run: string;
  table: string;
  /** The table as SQL names it. */
  relation: string;
  /** The condition on `t` that selects the run's rows. */
  rows: string;
  shared: SharedTable | undefined;
  /** The plan's entries that write the table. */
  writers: string[];
  /** Empty for a run of an earlier release. */
  origins: string[];
  isCopied: boolean;
};

export const canReadLedger = async (client: pg.Client): Promise<boolean> => {
  const sql = `SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE n.nspname = 'perennial' AND c.relname = 'chunk' AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT')`;
  return (await textRows(client, sql)).length > 0;
};

const fromChunks =
  'SELECT run, name, jsonb_object_keys(sums) AS target_table, NULL AS origin, $2::text AS target_schema, done_at AS at FROM perennial.chunk';

const withEntries = `${fromChunks} WHERE run NOT IN (SELECT run FROM perennial.load_entry)
  UNION ALL SELECT run, name, target_table, origin, target_schema, at FROM perennial.load_entry`;

const loadsSql = (entries: string): string => `
  SELECT run, target_table, json_agg(DISTINCT name), json_agg(DISTINCT origin) FILTER (WHERE origin IS NOT NULL),
    bool_and(planned_at IS NOT NULL AND (run, name) NOT IN (SELECT run, name FROM perennial.chunk WHERE state <> 'done'))
  FROM (${entries}) e LEFT JOIN perennial.copy_table USING (run, name)
  WHERE split_part(run, '/', 1) = $1 AND split_part(run, '/', 3) = 'load' AND target_schema = $2
  GROUP BY 1, 2 ORDER BY min(at) DESC NULLS LAST, 2`;

/** Newest first. Leaves out tables that are gone or cannot be read. */
export const loadsIn = async (client: pg.Client, tenant: string, schema: string): Promise<TableLoad[]> => {
  if (!(await canReadLedger(client))) return [];
  const entries = (await hasReloadLedger(client)) ? withEntries : fromChunks;
  const found = await textRows(client, loadsSql(entries), [tenant, schema]);
  if (found.length === 0) return [];
  const rights = await rightsOn(client, schema, [...new Set(found.map(([, table]) => table ?? ''))]);
  const registered = new Map<string, Map<string, SharedTable>>();
  const loads: TableLoad[] = [];
  for (const [run, table, writers, origins, isCopied] of found) {
    if (!run || !table || !rights[table]?.includes('select')) continue;
    const later = loads.filter((one) => one.table === table);
    // A later run has had the table to itself, so it was empty by then.
    if (later.some((one) => !one.shared && one.isCopied)) continue;
    if (!registered.has(run)) registered.set(run, await registeredTables(client, run));
    const shared = registered.get(run)?.get(table);
    const others = later.flatMap((one) => (one.shared ? [`NOT ${loadedRows(one.shared)}`] : []));
    loads.push({
      run,
      table,
      relation: qualified(schema, table),
      rows: [shared ? loadedRows(shared) : 'true', ...others].join(' AND '),
      shared,
      writers: names(writers),
      origins: names(origins ?? '[]'),
      isCopied: isCopied === 't',
    });
  }
  return loads;
};

export const hasRows = async (
  client: pg.Client,
  { relation, rows }: Pick<TableLoad, 'relation' | 'rows'>,
): Promise<boolean> => (await textRows(client, `SELECT FROM ${relation} t WHERE ${rows} LIMIT 1`)).length > 0;

/** The condition on `t` that selects the rows of any of `loads` in `table`. */
export const rowsOf = (loads: readonly TableLoad[], table: string): string =>
  loads
    .filter((one) => one.table === table)
    .map(({ rows }) => rows)
    .join(' OR ') || 'false';
