import type { Field, Rejection, RowMapper } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import type pg from 'pg';
import { BucketSums, loadHash } from '../checksum/bucket-sums.ts';
import { createLedger } from '../ledger/tables.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { LineStore } from '../load/line-store.ts';
import { tableWriter } from '../load/table-writer.ts';
import { writeRows } from '../load/write-rows.ts';
import type { WriteSpec } from '../ports.ts';
import { textRows } from '../postgres/session.ts';
import type { HexField } from './list.ts';
import { heldField } from './refused-row.ts';

export type RowName = { run: string; name: string; chunk: number; ordinal: number };
export type Settlement = { by: string; why: string };
/** `approval`: its number. */
export type Waiver = Settlement & { approval: string };

export type FixRow = Settlement & {
  row: RowName;
  /** Corrected values by source column; the others stay as they were read. */
  values: Record<string, string | null>;
  schema: string;
  writes: readonly [WriteSpec, ...WriteSpec[]];
  mapper: RowMapper;
  buckets: number;
};

export type Fixed =
  | { kind: 'fixed' }
  | { kind: 'still-rejected'; rejections: Rejection[] }
  | { kind: 'settled' }
  | { kind: 'unknown' };

/** Locks the row and its chunk; both change together. */
const lockRow = async (client: pg.Client, { run, name, chunk, ordinal }: RowName) => {
  const [row] = await textRows(
    client,
    `SELECT q.state, q.decoded, c.sums FROM perennial.quarantine q JOIN perennial.chunk c ON c.run = q.run AND c.name = q.name AND c.no = q.chunk
     WHERE q.run = $1 AND q.name = $2 AND q.chunk = $3 AND q.ordinal = $4 FOR UPDATE`,
    [run, name, chunk, ordinal],
  );
  if (row === undefined) return undefined;
  const decoded: Record<string, string | null | HexField> = JSON.parse(row[1] ?? '{}');
  const sums: Record<string, string> = JSON.parse(row[2] ?? '{}');
  return { state: row[0], decoded, sums };
};

const settle = async (
  client: pg.Client,
  state: 'fixed' | 'waived',
  { run, name, chunk, ordinal }: RowName,
  { by, why, approval }: Settlement & Partial<Waiver>,
) => {
  await client.query(
    `UPDATE perennial.quarantine SET state = $5, settled_by = $6, settled_why = $7, settled_approval = $8, settled_at = clock_timestamp()
     WHERE run = $1 AND name = $2 AND chunk = $3 AND ordinal = $4`,
    [run, name, chunk, ordinal, state, by, why, approval],
  );
};

class Rejected extends Error {
  readonly rejections: Rejection[];
  constructor(rejections: Rejection[]) {
    super('rejected');
    this.rejections = rejections;
  }
}

/** The row's lines for each table, hashed like those of its chunk. */
const storesOf = async (job: FixRow, row: readonly Field[]) => {
  await job.mapper.prepare?.([row]);
  const outcome = job.mapper.map(row);
  if (outcome.kind === 'rejected') throw new Rejected([...outcome.rejections]);
  if (outcome.kind === 'stopped') throw new Rejected([outcome.rejection]);
  const hash = await loadHash();
  const [main] = job.writes;
  return job.writes.map((write) => {
    const rows =
      write === main ? [outcome.row] : outcome.splits.filter((s) => s.into === write.table).map((s) => s.row);
    const store = new LineStore({ hash, keyColumns: write.upsertKey.length, buckets: job.buckets });
    for (const values of rows) store.add(0, values);
    return { write, store };
  });
};

/**
 * Writes one quarantined row with corrected values and updates its chunk's counts, in one transaction. A row
 * that is rejected again stays in quarantine.
 */
export const fixRow = async (client: pg.Client, job: FixRow): Promise<Fixed> => {
  // A run started by an earlier release may lack some ledger tables.
  await createLedger(client);
  try {
    return await inTransaction(client, async (): Promise<Fixed> => {
      const locked = await lockRow(client, job.row);
      if (locked === undefined) return { kind: 'unknown' };
      if (locked.state !== 'open') return { kind: 'settled' };
      const row = job.mapper.sourceColumns.map((column) =>
        Object.hasOwn(job.values, column) ? (job.values[column] ?? null) : heldField(locked.decoded[column]),
      );
      const stores = await storesOf(job, row);
      const tables = stores.map(({ write, store }) => ({
        table: write.table,
        store,
        writer: tableWriter(client, job.schema, write),
      }));
      const { refused, collided } = await writeRows(client, tables, 0, 1);
      const [main] = job.writes;
      const rejections = [
        ...refused.map((r) => ({
          rule: `target.${r.code}`,
          message: r.message,
          ...(r.column === undefined ? {} : { column: r.column }),
        })),
        ...collided
          .filter((c) => c.table === main.table)
          .map(() => ({ rule: 'key.collision', ...msg('row.duplicateKey') })),
      ];
      if (rejections.length > 0) throw new Rejected(rejections);
      for (const { write, store } of stores) {
        const sums = BucketSums.fromBase64(
          locked.sums[write.table] ?? new BucketSums(job.buckets).toBase64(),
        );
        const lost = collided.filter((c) => c.table === write.table).map((c) => c.line);
        sums.addAll(store.without([], lost).sums);
        locked.sums[write.table] = sums.toBase64();
      }
      const { run, name, chunk } = job.row;
      await client.query(
        'UPDATE perennial.chunk SET written = written + 1, quarantined = quarantined - 1, sums = $4 WHERE run = $1 AND name = $2 AND no = $3',
        [run, name, chunk, JSON.stringify(locked.sums)],
      );
      await settle(client, 'fixed', job.row, job);
      if (Object.keys(job.values).length > 0)
        await client.query(
          'INSERT INTO perennial.correction (run, name, chunk, ordinal, decoded) VALUES ($1, $2, $3, $4, $5)',
          [run, name, chunk, job.row.ordinal, JSON.stringify({ ...locked.decoded, ...job.values })],
        );
      return { kind: 'fixed' };
    });
  } catch (error) {
    if (error instanceof Rejected) return { kind: 'still-rejected', rejections: error.rejections };
    throw error;
  }
};

/** Excludes a row permanently. It still counts as quarantined. */
export const waiveRow = async (
  client: pg.Client,
  row: RowName,
  waiver: Waiver,
): Promise<'waived' | 'settled' | 'unknown'> =>
  inTransaction(client, async () => {
    const locked = await lockRow(client, row);
    if (locked === undefined) return 'unknown';
    if (locked.state !== 'open') return 'settled';
    await settle(client, 'waived', row, waiver);
    return 'waived';
  });
