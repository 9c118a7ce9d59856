/**
 * Records every post-cutover write by its key in the new system, with its replication outcome. Stored in the
 * new system's database.
 */
import type { LaterWriteState } from '@perennial/domain/delivery/migration/back/rules';
import type { Rejection } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { names } from '../../postgres/names.ts';
import { textRows } from '../../postgres/session.ts';

const ddl = `
CREATE TABLE IF NOT EXISTS perennial.later_write (
  run text NOT NULL,
  name text NOT NULL,
  -- Values of the columns that recognise a row; [] stands for a table that was emptied at once.
  key jsonb NOT NULL,
  state text NOT NULL CHECK (state IN ('carried', 'held', 'listed')),
  reasons jsonb NOT NULL DEFAULT '[]',
  -- What else is known of where the row lay, to find it in the old system; of a table without a key, the row itself.
  places jsonb NOT NULL DEFAULT '[]',
  noted_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (run, name, key)
);
CREATE INDEX IF NOT EXISTS later_write_open ON perennial.later_write (run, name, key) WHERE state <> 'carried';
-- Writes of transactions below it are all noted; later ones may not be.
CREATE TABLE IF NOT EXISTS perennial.followed (run text PRIMARY KEY, until bigint NOT NULL);
-- Rows of the old system whose key was mended on its way here.
CREATE TABLE IF NOT EXISTS perennial.mended_key (
  run text NOT NULL,
  name text NOT NULL,
  key jsonb NOT NULL,
  old_key jsonb NOT NULL,
  PRIMARY KEY (run, name, key, old_key)
);
CREATE TABLE IF NOT EXISTS perennial.mended_table (
  run text NOT NULL,
  name text NOT NULL,
  PRIMARY KEY (run, name)
);`;

/** Safe to repeat; needs the ledger's schema. */
export const createLaterWrites = async (client: pg.Client): Promise<void> => {
  await client.query(ddl);
};

export type LaterWrite = {
  /** The table's name in the plan. */
  name: string;
  key: readonly string[];
  state: LaterWriteState;
  reasons: readonly Rejection[];
  /** As `Touched.noted`. */
  places: readonly (readonly string[])[];
  /** ISO 8601. */
  notedAt: string;
};
export type Noted = Omit<LaterWrite, 'name' | 'notedAt'>;

/** Keeps one entry per row, with the outcome of its latest write. */
export const recordWrites = async (
  client: pg.Client,
  { run, name }: { run: string; name: string },
  writes: readonly Noted[],
): Promise<void> => {
  if (writes.length === 0) return;
  await client.query(
    `INSERT INTO perennial.later_write (run, name, key, state, reasons, places) SELECT $1, $2, * FROM unnest($3::jsonb[], $4::text[], $5::jsonb[], $6::jsonb[])
     ON CONFLICT (run, name, key) DO UPDATE SET state = excluded.state, reasons = excluded.reasons, places = excluded.places, noted_at = clock_timestamp()`,
    [
      run,
      name,
      writes.map(({ key }) => JSON.stringify(key)),
      writes.map(({ state }) => state),
      writes.map(({ reasons }) => JSON.stringify(reasons).replaceAll('\\u0000', '\u2400')),
      writes.map(({ places }) => JSON.stringify(places)),
    ],
  );
};

export type LaterWritePage = {
  run: string;
  name?: string;
  /** `open`: those that are not in the old system, `held` and `listed`. */
  state?: LaterWriteState | 'open';
  after?: Pick<LaterWrite, 'name' | 'key'>;
  limit: number;
};

/** In the order of table and key. */
export const listLaterWrites = async (
  client: pg.Client,
  { run, name, state, after, limit }: LaterWritePage,
): Promise<LaterWrite[]> => {
  const rows = await textRows(
    client,
    `SELECT name, key, state, reasons, places, to_char(noted_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') FROM perennial.later_write
     WHERE run = $1 AND ($2::text IS NULL OR name = $2) AND ($3::text IS NULL OR state = $3 OR ($3 = 'open' AND state <> 'carried'))
       AND ($4::text IS NULL OR (name, key) > ($4::text, $5::jsonb)) ORDER BY name, key LIMIT $6`,
    [
      run,
      name ?? null,
      state ?? null,
      after?.name ?? null,
      after === undefined ? null : JSON.stringify(after.key),
      limit,
    ],
  );
  return rows.map(([of, key, is, reasons, places, notedAt]) => ({
    name: of ?? '',
    key: names(key),
    state: is === 'held' || is === 'listed' ? is : 'carried',
    reasons: JSON.parse(reasons ?? '[]'),
    places: JSON.parse(places ?? '[]'),
    notedAt: notedAt ?? '',
  }));
};

/** Returns the transaction ID below which all transactions have ended. */
export const settledUpTo = async (client: pg.Client): Promise<string> => {
  const [row] = await textRows(client, 'SELECT txid_snapshot_xmin(txid_current_snapshot())');
  return row?.[0] ?? '0';
};

/** `until`: the result of `settledUpTo` from before the changes were read. */
export const saveCaptureEnd = async (client: pg.Client, run: string, until: string): Promise<void> => {
  await client.query(
    'INSERT INTO perennial.followed VALUES ($1, $2) ON CONFLICT (run) DO UPDATE SET until = excluded.until',
    [run, until],
  );
};

/** Returns the saved transaction horizon, or undefined while all writes are still captured. */
export const captureEnd = async (client: pg.Client, run: string): Promise<string | undefined> => {
  const [row] = await textRows(client, 'SELECT until FROM perennial.followed WHERE run = $1', [run]);
  return row?.[0] ?? undefined;
};

export type LaterWriteCount = { name: string; state: LaterWriteState; rows: number };

export const countLaterWrites = async (client: pg.Client, run: string): Promise<LaterWriteCount[]> => {
  const rows = await textRows(
    client,
    'SELECT name, state, count(*) FROM perennial.later_write WHERE run = $1 GROUP BY name, state ORDER BY name, state',
    [run],
  );
  return rows.map(([name, state, count]) => ({
    name: name ?? '',
    state: state === 'held' || state === 'listed' ? state : 'carried',
    rows: Number(count),
  }));
};
