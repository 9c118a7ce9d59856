/** Ledger tables that let a later run recognize, check and replace a load. */

import type pg from 'pg';
import type { Reference } from '../delivery/port.ts';
import { hasLedgerTable } from '../ledger/has-table.ts';
import { createLedger } from '../ledger/tables.ts';
import type { WriteSpec } from '../ports.ts';
import { textRows } from '../postgres/session.ts';

const ddl = `
SELECT pg_advisory_xact_lock(7213, 59);
CREATE TABLE IF NOT EXISTS perennial.reload (run text PRIMARY KEY, replaces text NOT NULL);
-- Written before the first row, so that two runs cannot both find a table free.
CREATE TABLE IF NOT EXISTS perennial.load_entry (
  run text NOT NULL,
  name text NOT NULL,
  target_table text NOT NULL,
  target_schema text NOT NULL,
  -- Identifies the source rows, whatever the entry is called.
  origin text NOT NULL,
  -- The references that its mapping reveals.
  refs jsonb NOT NULL,
  -- What the checksums in perennial.chunk cover, the key first.
  columns jsonb,
  key_length integer,
  at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (run, name, target_table)
);
CREATE TABLE IF NOT EXISTS perennial.load_digest (
  run text NOT NULL,
  target_table text NOT NULL,
  columns jsonb NOT NULL,
  digest text NOT NULL,
  PRIMARY KEY (run, target_table)
);
CREATE TABLE IF NOT EXISTS perennial.replaced_row (
  run text NOT NULL,
  replaced_by text NOT NULL,
  target_table text NOT NULL,
  content json NOT NULL
);
CREATE INDEX IF NOT EXISTS replaced_row_table ON perennial.replaced_row (replaced_by, target_table);`;

export const hasReloadLedger = (client: pg.Client): Promise<boolean> =>
  hasLedgerTable(client, 'replaced_row');

export const createReloadLedger = async (client: pg.Client): Promise<void> => {
  if (await hasReloadLedger(client)) return;
  await createLedger(client);
  await client.query(ddl);
};

export const linkReload = async (client: pg.Client, run: string, replaces: string): Promise<void> => {
  await createReloadLedger(client);
  await client.query('INSERT INTO perennial.reload VALUES ($1, $2) ON CONFLICT DO NOTHING', [run, replaces]);
};

/** `run` and the runs that it replaces, newest first. */
export const chainFrom = async (client: pg.Client, run: string): Promise<string[]> => {
  const links = (await hasReloadLedger(client))
    ? await textRows(client, 'SELECT run, replaces FROM perennial.reload')
    : [];
  const chain = new Set([run]);
  for (const one of chain) chain.add(links.find(([from]) => from === one)?.[1] ?? one);
  return [...chain];
};

export type LoadEntry = { name: string; table: string; origin: string; refs: Reference[] };

export const recordEntries = async (
  client: pg.Client,
  { run, schema }: { run: string; schema: string },
  entries: readonly LoadEntry[],
): Promise<void> => {
  await client.query(
    `INSERT INTO perennial.load_entry SELECT $1, name, "table", $2, origin, refs
     FROM json_to_recordset($3) AS e (name text, "table" text, origin text, refs jsonb) ON CONFLICT DO NOTHING`,
    [run, schema, JSON.stringify(entries)],
  );
};

export const recordedReferences = async (client: pg.Client, schema: string): Promise<Reference[]> => {
  const sql = 'SELECT DISTINCT jsonb_array_elements(refs) FROM perennial.load_entry WHERE target_schema = $1';
  return (await textRows(client, sql, [schema])).map(([json]): Reference => JSON.parse(json ?? ''));
};

export const recordWrites = async (
  client: pg.Client,
  run: string,
  name: string,
  writes: readonly WriteSpec[],
): Promise<void> => {
  if (!(await hasReloadLedger(client))) return;
  for (const { table, columns, upsertKey } of writes)
    await client.query(
      'UPDATE perennial.load_entry SET columns = $4, key_length = $5 WHERE run = $1 AND name = $2 AND target_table = $3',
      [run, name, table, JSON.stringify(columns), upsertKey.length],
    );
};

export const forgetEntries = async (client: pg.Client, run: string): Promise<void> => {
  if (!(await hasReloadLedger(client))) return;
  for (const table of ['load_entry', 'load_digest'])
    await client.query(`DELETE FROM perennial.${table} WHERE run = $1`, [run]);
};
