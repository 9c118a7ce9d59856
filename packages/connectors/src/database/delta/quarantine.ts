/** Quarantine access by source key. A captured change may fix, add or remove a quarantined row. */
import type { Rejection, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { quarantineRows } from '../load/quarantine-rows.ts';
import { textRows } from '../postgres/session.ts';
import type { DeltaClaim } from './claim.ts';

/** Rule ID for a row whose target key is held by another row. */
export const collisionRule = 'key.collision';

/** SQL: the quarantined row may be let in once another row has come or gone. */
export const isWaiting = `state = 'open' AND EXISTS (SELECT FROM jsonb_array_elements(reasons) r WHERE r->>'rule' ~ '^(target|key)[.]')`;

export type Entry = {
  chunk: number;
  ordinal: number;
  key: string;
  rules: readonly string[];
  waived: boolean;
  rawHex: string;
};
export type HeldRow = { key: string; row: SourceRow; raw: Uint8Array; reasons: readonly Rejection[] };

/** SQL: the key of a quarantined row as `keyIn` writes it. The names of its columns are the parameters from `$3` on. */
const keyParts = (columns: readonly string[]): string[] =>
  columns.map((_, i) => `coalesce('\\x' || (decoded->$${i + 3}::text->>'hex'), decoded->>$${i + 3}::text)`);

/** Source keys of the rows that are open or waived; with `waiting`, only of open ones that wait for other rows. */
export const quarantinedKeys = async (
  client: pg.Client,
  { run, name }: Pick<DeltaClaim, 'run' | 'name'>,
  keyColumns: readonly string[],
  which: 'all' | 'waiting',
): Promise<string[][]> => {
  const rows = await textRows(
    client,
    `SELECT ${keyParts(keyColumns).join(', ')} FROM perennial.quarantine WHERE run = $1 AND name = $2 AND ${which === 'all' ? "state <> 'fixed'" : isWaiting}`,
    [run, name, ...keyColumns],
  );
  return rows.map((key) => key.map((value) => value ?? ''));
};

/** Open and waived entries of these source keys, locked until the transaction ends; by the key's JSON. */
export const entriesOf = async (
  client: pg.Client,
  { run, name }: Pick<DeltaClaim, 'run' | 'name'>,
  keyColumns: readonly string[],
  keys: readonly (readonly string[])[],
): Promise<Map<string, Entry[]>> => {
  const parts = keyParts(keyColumns);
  const arrays = keyColumns.map((_, i) => keys.map((key) => key[i] ?? ''));
  const rows = await textRows(
    client,
    `SELECT chunk, ordinal, state, encode(raw, 'hex'), (SELECT json_agg(r->>'rule') FROM jsonb_array_elements(reasons) r), ${parts.join(', ')}
     FROM perennial.quarantine WHERE run = $1 AND name = $2 AND state <> 'fixed'
       AND (${parts.join(', ')}) IN (SELECT * FROM unnest(${arrays.map((_, i) => `$${keyColumns.length + i + 3}::text[]`).join(', ')}))
     FOR UPDATE`,
    [run, name, ...keyColumns, ...arrays],
  );
  const entries = rows.map(([chunk, ordinal, state, rawHex, rules, ...key]): Entry => {
    const list: unknown = JSON.parse(rules ?? '[]');
    return {
      chunk: Number(chunk),
      ordinal: Number(ordinal),
      key: JSON.stringify(key),
      rules: Array.isArray(list) ? list.map(String) : [],
      waived: state === 'waived',
      rawHex: rawHex ?? '',
    };
  });
  return Map.groupBy(entries, ({ key }) => key);
};

export const settleEntries = async (
  client: pg.Client,
  { run, name }: Pick<DeltaClaim, 'run' | 'name'>,
  entries: readonly Pick<Entry, 'chunk' | 'ordinal'>[],
  why: string,
): Promise<void> => {
  if (entries.length === 0) return;
  await client.query(
    `UPDATE perennial.quarantine SET state = 'fixed', settled_by = 'delta', settled_why = $3, settled_at = clock_timestamp()
     WHERE run = $1 AND name = $2 AND (chunk, ordinal) IN (SELECT * FROM unnest($4::int[], $5::bigint[]))`,
    [run, name, why, entries.map((e) => e.chunk), entries.map((e) => e.ordinal)],
  );
};

/** Whether the rule depends on other rows, so that a retry may succeed without a manual fix. */
export const waitsForOthers = (rule: string): boolean => /^(target|key)[.]/.test(rule);

/**
 * Replaces the entry if the row is rejected with different content, since an earlier waiver does not cover
 * it. The same bytes and rules change nothing. Returns whether it was replaced.
 */
const replaceEntry = async (
  client: pg.Client,
  hold: DeltaClaim,
  entry: Entry,
  held: HeldRow,
  columns: readonly string[],
): Promise<boolean> => {
  const same = Buffer.from(held.raw).toString('hex') === entry.rawHex;
  if (same && (entry.waived || held.reasons.every((r) => entry.rules.includes(r.rule)))) return false;
  const { run, name } = hold;
  await client.query(
    'DELETE FROM perennial.quarantine WHERE run = $1 AND name = $2 AND chunk = $3 AND ordinal = $4',
    [run, name, entry.chunk, entry.ordinal],
  );
  await quarantineRows(client, { ...hold, no: entry.chunk, range: {} }, columns, [
    { ordinal: entry.ordinal, raw: held.raw, row: held.row, reasons: [...held.reasons] },
  ]);
  return true;
};

/** Rows that have no entry yet get one in chunk 0. */
export const quarantineNewRows = async (
  client: pg.Client,
  hold: DeltaClaim,
  columns: readonly string[],
  fresh: readonly Omit<HeldRow, 'key'>[],
): Promise<void> => {
  const [last] = await textRows(
    client,
    'SELECT coalesce(max(ordinal) + 1, 0) FROM perennial.quarantine WHERE run = $1 AND name = $2 AND chunk = 0',
    [hold.run, hold.name],
  );
  const first = Number(last?.[0] ?? 0);
  await quarantineRows(
    client,
    { ...hold, no: 0, range: {} },
    columns,
    fresh.map((held, i) => ({
      ordinal: first + i,
      raw: held.raw,
      row: held.row,
      reasons: [...held.reasons],
    })),
  );
};

/** `fresh`: number of newly quarantined rows. `cases`: those rows, plus rows whose entry was replaced. */
export type QuarantineResult = { fresh: number; cases: readonly HeldRow[] };

/** Quarantines rows without duplicating entries. */
export const quarantineChanges = async (
  client: pg.Client,
  hold: DeltaClaim,
  columns: readonly string[],
  rows: readonly HeldRow[],
  entries: ReadonlyMap<string, readonly Entry[]>,
): Promise<QuarantineResult> => {
  const fresh: HeldRow[] = [];
  const others: HeldRow[] = [];
  for (const held of rows) {
    const [entry] = entries.get(held.key) ?? [];
    if (entry === undefined) fresh.push(held);
    else if (await replaceEntry(client, hold, entry, held, columns)) others.push(held);
  }
  await quarantineNewRows(client, hold, columns, fresh);
  return { fresh: fresh.length, cases: [...fresh, ...others] };
};
