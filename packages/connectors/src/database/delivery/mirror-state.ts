/** What a staging database knows about its mirror. It holds no row values, and stays after they are removed. */
import type pg from 'pg';
import { inTransaction } from '../ledger/transaction.ts';
import { copyIn } from '../load/copy-in.ts';
import { createMappingLedger, hasMappingLedger } from '../mapping/ledger.ts';
import type { Shared } from '../ports.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import type { MirrorTable } from './port.ts';

export type LivePart = { table: string; entry: string; mapped: string[]; shared?: Shared | undefined };

export type MirrorState = {
  /** Only an `open` mirror is rebuilt, and only a `loading` one is delivered. */
  stage: 'open' | 'loading' | 'undone' | 'cleared';
  /** The run that this one replaces, then the one that it replaced, and so on. */
  replaces: string[];
  tables: MirrorTable[];
  /** Whether the rows of a replaced load were found. */
  hasReplaced?: boolean;
  /** Set before the first change to the target. */
  touched?: true;
  /** Rows by table, once all are delivered. */
  delivered?: Record<string, number>;
  /** The rest is of a run with a cutover. What each entry of the plan writes to each table. */
  parts?: LivePart[];
  /** The number of the last push. */
  pushes?: number;
  /** By table, as of the last full read-back: the rows that are not this run's, and the target's definition. */
  verified?: Record<string, { others: number; definition: string }>;
  /** The plan's tables that were equal to the old system's just before a rollback's freeze. */
  comparedBack?: string[];
  /** By table: the rows that differed from the ledger, unexplained, when reverse replication ended. */
  unexplained?: Record<string, number>;
};

export const mirrorState = async (client: pg.Client): Promise<MirrorState> => {
  const [table] = await textRows(client, "SELECT to_regclass('mirror.state')");
  const rows = table?.[0] ? await textRows(client, 'SELECT name, value FROM mirror.state') : [];
  return {
    stage: 'open',
    replaces: [],
    tables: [],
    ...Object.fromEntries(rows.map(([name, value]) => [name, JSON.parse(value ?? '')])),
  };
};

export const updateMirror = async (client: pg.Client, changes: Partial<MirrorState>): Promise<void> => {
  const values = Object.entries(changes).map(
    ([name, value]) => `(${literal(name)}, ${literal(JSON.stringify(value))})`,
  );
  await client.query(
    `SELECT pg_advisory_xact_lock(7213, 60); CREATE SCHEMA IF NOT EXISTS mirror;
     CREATE TABLE IF NOT EXISTS mirror.state (name text PRIMARY KEY, value text);
     INSERT INTO mirror.state VALUES ${values.join(', ')} ON CONFLICT (name) DO UPDATE SET value = excluded.value`,
  );
};

/** Copies the ids of `run` from its staging database. Returns false if it has none. */
export const copyIds = async (from: pg.Client, to: pg.Client, run: string): Promise<boolean> => {
  if (!(await hasMappingLedger(from))) return false;
  if ((await textRows(from, 'SELECT FROM perennial.id_map WHERE run = $1 LIMIT 1', [run])).length === 0)
    return false;
  await createMappingLedger(to);
  for (const [table, columns] of Object.entries({
    id_counter: 'target_table, last_id',
    id_map: 'name, old_key, new_id',
  }))
    await inTransaction(to, async () => {
      await to.query(`CREATE TEMPORARY TABLE inherited (LIKE perennial.${table}) ON COMMIT DROP`);
      const sql = `SELECT run, ${columns} FROM perennial.${table} WHERE run = ${literal(run)}`;
      for await (const { bytes } of copyOut(from, sql, new AbortController().signal)) {
        const copy = copyIn(to, `pg_temp.inherited (run, ${columns})`);
        await copy.write(bytes);
        await copy.end();
      }
      await to.query(`INSERT INTO perennial.${table} SELECT * FROM pg_temp.inherited ON CONFLICT DO NOTHING`);
    });
  return true;
};
