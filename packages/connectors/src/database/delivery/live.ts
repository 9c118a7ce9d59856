/** What moving changes between a live mirror and its target needs in either direction. Its objects are in the schema `live`. */
import type pg from 'pg';
import { triggerName } from '../delta/source/trigger-log.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { ident, identList, literal, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { createBare, fill } from './mirror.ts';
import type { Batch, DeliveryPort, MirrorTable } from './port.ts';
import { deliveredField } from './staged-rows.ts';

/** Set in a transaction whose writes come from the target, and must not be pushed to it. */
export const pullingSetting = 'perennial.pulling';

/** From now on, `live.pending` gets the key of each row that is written in these tables. Idempotent. */
export const trackChanges = async (client: pg.Client, tables: readonly MirrorTable[]): Promise<void> => {
  await client.query(
    `CREATE SCHEMA IF NOT EXISTS live;
     CREATE TABLE IF NOT EXISTS live.pending (table_name text NOT NULL, row_key jsonb NOT NULL);
     CREATE TABLE IF NOT EXISTS live.unfit (table_name text, row_key text, column_name text NOT NULL, PRIMARY KEY (table_name, row_key))`,
  );
  for (const { name, key } of tables) {
    const [trigger, on] = [triggerName('live', name, 'row'), qualified('public', name)];
    const note = (row: string, unless: string): string =>
      `IF TG_OP <> '${unless}' THEN INSERT INTO live.pending
         VALUES (TG_TABLE_NAME, jsonb_build_object(${key.map((column) => `${literal(column)}, ${row}.${ident(column)}`)})); END IF;`;
    await client.query(
      `CREATE OR REPLACE FUNCTION live.${trigger}() RETURNS trigger LANGUAGE plpgsql
         AS ${literal(`BEGIN ${note('OLD', 'INSERT')} ${note('NEW', 'DELETE')} RETURN NULL; END`)};
       DROP TRIGGER IF EXISTS ${trigger} ON ${on};
       CREATE TRIGGER ${trigger} AFTER INSERT OR UPDATE OR DELETE ON ${on} FOR EACH ROW
         WHEN (current_setting('${pullingSetting}', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION live.${trigger}()`,
    );
  }
};

/** Ends the session of an earlier attempt, which could otherwise commit what it has read long ago. */
export const takeOverMirror = async (client: pg.Client): Promise<void> => {
  await client.query(
    `SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_database d ON d.oid = database
     WHERE locktype = 'advisory' AND classid = 7213 AND objid = 62 AND datname = current_database() AND pid <> pg_backend_pid();
     SELECT pg_advisory_lock(7213, 62)`,
  );
};

/** A query's rows, with the session free between the pages. Needs a transaction. */
export async function* pagesOf(client: pg.Client, sql: string): AsyncGenerator<Batch> {
  await client.query(`DECLARE pages NO SCROLL CURSOR FOR ${sql}`);
  for (;;) {
    const rows = await textRows(client, 'FETCH 900 FROM pages');
    if (rows.length === 0) break;
    yield rows.map((row) => encodeLine(row).slice(0, -1));
  }
  await client.query('CLOSE pages');
}

/** Creates a temporary table of the same name, with the target's rows whose columns `by` have these values. */
export const copyRowsBy = async (
  client: pg.Client,
  port: DeliveryPort,
  table: MirrorTable,
  { by, keys }: { by: string[]; keys: readonly (readonly string[])[] },
): Promise<void> => {
  const into = qualified('pg_temp', table.name);
  await createBare(client, into, table);
  if (keys.length === 0) return;
  const types = by.map((name) => table.columns.find((column) => column.name === name)?.type);
  const values = keys.map((key) => `(${key.map((value, i) => `${literal(value)}::${types[i]}`)})`);
  const printed = await textRows(
    client,
    `SELECT ${by.map((name) => deliveredField(table, name))} FROM (VALUES ${values}) t (${identList(by)})`,
  );
  const rows = await port.rowsBy(
    table,
    by,
    printed.map((key) => encodeLine(key).slice(0, -1)),
  );
  await fill(
    client,
    into,
    table,
    table.columns.map(({ name }) => name),
    [rows],
  );
};
