/** The stored map from old keys to new ids. An id is allocated when its key is first seen, and never changes. */
import { randomUUID } from 'node:crypto';
import type pg from 'pg';
import { usesIn } from '../cutover/sequences.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { ident, qualified } from '../postgres/identifier.ts';
import { names } from '../postgres/names.ts';
import { textRows } from '../postgres/session.ts';
import { hasMappingLedger } from './ledger.ts';

/** `name`: the table of the plan. `table`: its target, whose writers share one counter. */
export type IdMapName = { run: string; name: string; table: string };

type IdColumn = { run: string; schema: string; table: string; column: string; isUuid: boolean };

/** Starts after the column's values and its sequence, which is not moved before the cutover. Idempotent. */
export const startIdCounter = async (
  client: pg.Client,
  { run, schema, table, column, isUuid }: IdColumn,
): Promise<void> => {
  const issued = (await usesIn(client, schema, [table]))
    .filter((use) => use.column === column && use.readable)
    .map(({ sequence }) => `(SELECT last_value - (NOT is_called)::int FROM ${sequence})`);
  const used = ['0', `(SELECT max(${ident(column)}) FROM ${qualified(schema, table)})`, ...issued];
  const last = isUuid ? 'NULL' : `ceil(greatest(${used.join(', ')})::numeric)`;
  await client.query(`INSERT INTO perennial.id_counter VALUES ($1, $2, ${last}) ON CONFLICT DO NOTHING`, [
    run,
    table,
  ]);
};

const pageSize = 20_000;

const entryOf = ([key, id]: readonly (string | null)[]): [string, string] => [
  JSON.stringify(names(key)),
  id ?? '',
];

/** New ids by the JSON of their old keys. Undefined until the load has begun. */
export const readIdMap = async (
  client: pg.Client,
  { run, name, table }: IdMapName,
): Promise<Map<string, string> | undefined> => {
  if (!(await hasMappingLedger(client))) return undefined;
  const [started] = await textRows(
    client,
    'SELECT FROM perennial.id_counter WHERE run = $1 AND target_table = $2',
    [run, table],
  );
  if (started === undefined) return undefined;
  const ids = new Map<string, string>();
  for (let after: string[] = []; ;) {
    const rows = await textRows(
      client,
      'SELECT to_json(old_key), new_id FROM perennial.id_map WHERE run = $1 AND name = $2 AND old_key > $3 ORDER BY old_key LIMIT $4',
      [run, name, after, pageSize],
    );
    for (const row of rows) ids.set(...entryOf(row));
    if (rows.length < pageSize) return ids;
    after = names(rows.at(-1)?.[0]);
  }
};

/** Returns the ids of `keys`, each a JSON array, and allocates the missing ones. The counter's lock serializes lanes. */
export const allocateIds = (
  client: pg.Client,
  { run, name, table }: IdMapName,
  keys: readonly string[],
): Promise<Map<string, string>> =>
  inTransaction(client, async () => {
    const [counter] = await textRows(
      client,
      'SELECT last_id FROM perennial.id_counter WHERE run = $1 AND target_table = $2 FOR UPDATE',
      [run, table],
    );
    if (counter === undefined) throw new Error(`Cannot allocate ids for ${name}: the load was discarded.`);
    const oldKey = 'ARRAY(SELECT json_array_elements_text(k))';
    const stored = await textRows(
      client,
      `SELECT k, (SELECT new_id FROM perennial.id_map WHERE run = $1 AND name = $2 AND old_key = ${oldKey})
       FROM unnest($3::json[]) k`,
      [run, name, keys],
    );
    const ids = new Map(stored.filter(([, id]) => id !== null).map(entryOf));
    const fresh = keys.filter((key) => !ids.has(key));
    const [last] = counter;
    for (const [i, key] of fresh.entries())
      ids.set(key, last ? `${BigInt(last) + BigInt(i + 1)}` : randomUUID());
    await client.query(
      `INSERT INTO perennial.id_map SELECT $1, $2, ${oldKey}, id FROM unnest($3::json[], $4::text[]) AS fresh (k, id)`,
      [run, name, fresh, fresh.map((key) => ids.get(key))],
    );
    await client.query(
      'UPDATE perennial.id_counter SET last_id = last_id + $3 WHERE run = $1 AND target_table = $2',
      [run, table, fresh.length],
    );
    return ids;
  });

/** By run, the plan's tables that have ids. Rehearsals are left out. */
export const idMapNames = async (client: pg.Client): Promise<Map<string, string[]>> => {
  const sql =
    "SELECT run, json_agg(DISTINCT name) FROM perennial.id_map WHERE run LIKE '%/load' GROUP BY run";
  return new Map((await textRows(client, sql)).map(([run, list]) => [run ?? '', names(list)]));
};

/** Copies an earlier run's map, except for ids that other rows have taken since. Call it before the first row. Idempotent. */
export const inheritIds = async (
  client: pg.Client,
  { run, name, table, schema, column }: IdMapName & Pick<IdColumn, 'schema' | 'column'>,
  from: Omit<IdMapName, 'table'>,
): Promise<void> => {
  await client.query(
    `WITH counter AS (
       UPDATE perennial.id_counter c SET last_id = greatest(c.last_id, e.last_id) FROM perennial.id_counter e
       WHERE c.run = $1 AND e.run = $4 AND c.target_table = $3 AND e.target_table = $3
         AND (c.last_id IS NULL) = (e.last_id IS NULL) RETURNING c.run)
     INSERT INTO perennial.id_map SELECT $1, $2, old_key, new_id FROM perennial.id_map m
     WHERE run = $4 AND name = $5 AND EXISTS (SELECT FROM counter)
       AND NOT EXISTS (SELECT FROM ${qualified(schema, table)} t WHERE t.${ident(column)}::text = m.new_id)
     ON CONFLICT DO NOTHING`,
    [run, name, table, from.run, from.name],
  );
};

export const oldKeysOf = async (
  client: pg.Client,
  { run, name }: Omit<IdMapName, 'table'>,
  ids: readonly string[],
): Promise<Map<string, string[]>> => {
  const sql =
    'SELECT new_id, to_json(old_key) FROM perennial.id_map WHERE run = $1 AND name = $2 AND new_id = ANY ($3)';
  return new Map((await textRows(client, sql, [run, name, ids])).map(([id, key]) => [id ?? '', names(key)]));
};
