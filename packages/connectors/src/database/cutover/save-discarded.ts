/** Nothing keeps people out of a target while it is loaded, so an abort saves the rows that the bulk load did not write. */
import type pg from 'pg';
import { literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { hasDdlLedger } from '../target/ledger.ts';

const ddl = `
CREATE TABLE IF NOT EXISTS perennial.discarded_row (
  run text NOT NULL,
  target_table text NOT NULL,
  -- Identifies the row's version, so that a repeated abort saves it once.
  version text NOT NULL,
  content json NOT NULL,
  PRIMARY KEY (run, version)
)`;

/** SQL: a chunk commits together with its rows, so a row `t` with its transaction id is unchanged since it came from the source. */
export const bulkLoadedRows = (run: string): string =>
  `EXISTS (SELECT FROM perennial.chunk c WHERE c.run = ${literal(run)} AND c.xmin = t.xmin)`;

const createdTables = async (client: pg.Client, run: string): Promise<(string | null)[]> => {
  if (!(await hasDdlLedger(client))) return [];
  const sql = `SELECT c.oid::regclass FROM perennial.ddl_object o JOIN pg_class c ON c.oid = o.object
    WHERE run = $1 AND catalog = 'pg_class'::regclass`;
  return (await textRows(client, sql, [run])).flat();
};

/**
 * Covers the tables that the run created, and `emptied`: for each, the condition on `t` under which a row is deleted.
 * Of the tables in `whole`, every deleted row is saved. Returns how many rows the run has saved in all.
 */
export const saveDiscarded = async (
  client: pg.Client,
  run: string,
  emptied: ReadonlyMap<string, string>,
  whole: readonly string[],
): Promise<number> => {
  const conditions = new Map<string | null, string>(emptied);
  for (const table of await createdTables(client, run)) conditions.set(table, 'true');
  const tables = await textRows(
    client,
    `SELECT DISTINCT ON (c.oid) name, relname FROM unnest($1::text[]) WITH ORDINALITY given (name, n)
     JOIN pg_class c ON c.oid = to_regclass(name) WHERE relkind IN ('r', 'p') ORDER BY c.oid, n DESC`,
    [[...conditions.keys()]],
  );
  await client.query(ddl);
  for (const [table = null, name] of tables)
    await client.query(
      `INSERT INTO perennial.discarded_row
       SELECT $1, $2, concat_ws(' ', t.tableoid, t.ctid, t.xmin), to_json(t.*) FROM ${table} t
       WHERE ${whole.includes(name ?? '') ? 'true' : `NOT ${bulkLoadedRows(run)}`} AND ${conditions.get(table)}
       ON CONFLICT DO NOTHING`,
      [run, name],
    );
  const [saved] = await textRows(client, 'SELECT count(*) FROM perennial.discarded_row WHERE run = $1', [
    run,
  ]);
  return Number(saved?.[0]);
};
