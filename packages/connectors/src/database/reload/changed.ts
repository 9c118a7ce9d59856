/** Tells whether users have changed a load's rows. It compares content, so a change that was undone does not count. */
import type pg from 'pg';
import { readSums } from '../checksum/read-sums.ts';
import { sumsOf } from '../ledger/totals.ts';
import { ident } from '../postgres/identifier.ts';
import { names } from '../postgres/names.ts';
import { textRows } from '../postgres/session.ts';
import { hasRows, type TableLoad } from './loads.ts';

type Reading = { schema: string; signal: AbortSignal };

const columnsOf = async (client: pg.Client, { relation }: TableLoad): Promise<string[]> => {
  const sql =
    'SELECT json_agg(attname) FROM pg_attribute WHERE attrelid = $1::regclass AND attnum > 0 AND NOT attisdropped';
  return names((await textRows(client, sql, [relation]))[0]?.[0]);
};

const digestSql = ({ relation, rows }: TableLoad, columns: readonly string[]): string =>
  `SELECT concat(count(*), ' ', sum(hashtext(ROW(${columns.map((name) => `t.${ident(name)}`).join(', ')})::text COLLATE "C")))
   FROM ${relation} t WHERE ${rows}`;

/** For a finished load. Unlike the ledger's checksums, the digest covers the columns that the plan does not write. */
export const recordDigest = async (client: pg.Client, load: TableLoad): Promise<void> => {
  const columns = await columnsOf(client, load);
  // A statement that writes would not scan in parallel.
  const [row] = await textRows(client, digestSql(load, columns));
  await client.query(
    `INSERT INTO perennial.load_digest VALUES ($1, $2, $3, $4)
     ON CONFLICT (run, target_table) DO UPDATE SET columns = $3, digest = $4`,
    [load.run, load.table, JSON.stringify(columns), row?.[0]],
  );
};

type Digest = { columns: string[]; digest: string };

const emptyDigest = '0 ';

const recordedDigest = async (
  client: pg.Client,
  { run, table }: Pick<TableLoad, 'run' | 'table'>,
): Promise<Digest | undefined> => {
  const sql = 'SELECT columns, digest FROM perennial.load_digest WHERE run = $1 AND target_table = $2';
  const [[columns, digest] = []] = await textRows(client, sql, [run, table]);
  return digest ? { columns: names(columns), digest } : undefined;
};

const matches = async (client: pg.Client, load: TableLoad, { columns, digest }: Digest): Promise<boolean> =>
  (await textRows(client, digestSql(load, columns)))[0]?.[0] === digest;

const differsFromChecksums = async (
  client: pg.Client,
  { run, table, shared }: TableLoad,
  present: readonly string[],
  reading: Reading,
): Promise<boolean> => {
  const entries = await textRows(
    client,
    'SELECT name, columns, key_length FROM perennial.load_entry WHERE run = $1 AND target_table = $2 AND columns IS NOT NULL',
    [run, table],
  );
  for (const [entry, list, keyLength] of entries) {
    const [name, columns] = [entry ?? '', names(list)];
    const expected = (await sumsOf(client, run, name, [table]))?.get(table);
    if (!expected) continue;
    if (columns.some((column) => !present.includes(column))) return true;
    const actual = await readSums(client, {
      ...reading,
      table,
      columns,
      shared: shared && { ...shared, name, isDefault: false },
      keyColumns: Number(keyLength),
      buckets: expected.sums.length,
    });
    if (expected.differing(actual.sums).length > 0) return true;
  }
  return false;
};

/** All that is known of an earlier release's load. */
const isWrittenSinceVerified = async (client: pg.Client, load: TableLoad): Promise<boolean> => {
  const sql = `SELECT FROM ${load.relation} t WHERE ${load.rows}
    AND age(t.xmin) <= (SELECT age((max(since) % 4294967296)::text::xid) FROM perennial.verified WHERE run = $1) LIMIT 1`;
  return (await textRows(client, sql, [load.run])).length > 0;
};

/** False if all of the rows are gone: then nothing can be lost. */
export const isChanged = async (client: pg.Client, load: TableLoad, reading: Reading): Promise<boolean> => {
  if (!(await hasRows(client, load))) return false;
  if (load.origins.length === 0) return isWrittenSinceVerified(client, load);
  const present = await columnsOf(client, load);
  const recorded = await recordedDigest(client, load);
  if (!recorded || recorded.columns.some((name) => !present.includes(name)))
    return differsFromChecksums(client, load, present, reading);
  return !(await matches(client, load, recorded));
};

/** The tables that no longer match a run's digests, including those that were emptied or dropped. `loads` are that run's. */
export const tablesChanged = async (
  client: pg.Client,
  run: string,
  loads: readonly TableLoad[],
  tables: readonly string[],
): Promise<string[]> => {
  const changed: string[] = [];
  for (const table of tables) {
    const recorded = await recordedDigest(client, { run, table });
    const load = loads.find((one) => one.table === table);
    const present = load ? await columnsOf(client, load) : [];
    const isSame = load
      ? recorded?.columns.every((name) => present.includes(name)) && (await matches(client, load, recorded))
      : recorded?.digest === emptyDigest;
    if (!isSame) changed.push(table);
  }
  return changed;
};
