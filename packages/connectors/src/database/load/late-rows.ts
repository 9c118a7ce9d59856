/**
 * Retries rows that were quarantined because their parent was in a later chunk of the same table. They are
 * written together after the last chunk, so that they can satisfy each other's foreign keys.
 */
import type { Rejection } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { BucketSums, loadHash } from '../checksum/bucket-sums.ts';
import { subtractRejected } from '../ledger/add-rule-counts.ts';
import { bucketsOf } from '../ledger/buckets.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { textRows } from '../postgres/session.ts';
import { refusedRow } from '../quarantine/refused-row.ts';
import { LineStore } from './line-store.ts';
import type { LoadChunk } from './load-chunk.ts';
import { collision, refusal } from './refusal.ts';
import { tableWriter } from './table-writer.ts';
import { type TableLines, writeRows } from './write-rows.ts';

export type LateRows = Pick<LoadChunk, 'target' | 'schema' | 'spec' | 'writes' | 'mapper' | 'collisions'> & {
  run: string;
  /** The table's name in the plan. */
  name: string;
  signal: AbortSignal;
  beat?: () => void;
  /**
   * Rows per transaction; defaults to 50,000. Not named `most`: lane jobs are passed in, and theirs counts
   * chunks.
   */
  rowsAtOnce?: number;
};

export const parentMissing = 'target.23503';

type LateRow = { chunk: number; ordinal: string; decoded: string };

/** Next page of open rows whose only error is a missing parent. Passes alternate in direction. */
const pageOf = async (
  { target, run, name, rowsAtOnce = 50_000 }: LateRows,
  after: LateRow | undefined,
  backwards: boolean,
): Promise<LateRow[]> => {
  const rows = await textRows(
    target,
    `SELECT chunk, ordinal, decoded FROM perennial.quarantine
     WHERE run = $1 AND name = $2 AND state = 'open' AND reasons @> $3 AND jsonb_array_length(reasons) = 1
       AND ($4::int IS NULL OR (chunk, ordinal) ${backwards ? '<' : '>'} ($4::int, $5::bigint))
     ORDER BY chunk ${backwards ? 'DESC' : ''}, ordinal ${backwards ? 'DESC' : ''} LIMIT $6 FOR UPDATE`,
    [
      run,
      name,
      JSON.stringify([{ rule: parentMissing }]),
      after?.chunk ?? null,
      after?.ordinal ?? 0,
      rowsAtOnce,
    ],
  );
  return rows.map(([chunk, ordinal, decoded]) => ({
    chunk: Number(chunk),
    ordinal: ordinal ?? '',
    decoded: decoded ?? '{}',
  }));
};

/** A run of consecutive rows from one chunk. */
type Stretch = { chunk: number; from: number; to: number };

const stretchesOf = (rows: readonly LateRow[]): Stretch[] => {
  const found: Stretch[] = [];
  for (const [i, { chunk }] of rows.entries()) {
    const last = found.at(-1);
    if (last?.chunk === chunk) last.to = i + 1;
    else found.push({ chunk, from: i, to: i + 1 });
  }
  return found;
};

type Released = { chunk: number; ordinals: string[]; merged: number };

/** Moves rows from quarantined to written in the counts of their original chunk. */
const settle = async (
  client: pg.Client,
  { run, name }: LateRows,
  { chunk, ordinals, merged }: Released,
  parts: readonly { table: string; main: boolean; sums: BucketSums; count: number }[],
): Promise<void> => {
  const where = [run, name, chunk];
  const [row] = await textRows(
    client,
    'SELECT split_written, sums FROM perennial.chunk WHERE run = $1 AND name = $2 AND no = $3 FOR UPDATE',
    where,
  );
  const splits: Record<string, number> = JSON.parse(row?.[0] ?? '{}');
  const all: Record<string, string> = JSON.parse(row?.[1] ?? '{}');
  for (const { table, main, sums, count } of parts) {
    const before = all[table];
    if (before !== undefined) sums.addAll(BucketSums.fromBase64(before));
    all[table] = sums.toBase64();
    if (!main) splits[table] = (splits[table] ?? 0) + count;
  }
  await client.query(
    `UPDATE perennial.chunk SET written = written + $4, merged = merged + $5, quarantined = quarantined - $4 - $5, split_written = $6, sums = $7
     WHERE run = $1 AND name = $2 AND no = $3`,
    [...where, ordinals.length - merged, merged, JSON.stringify(splits), JSON.stringify(all)],
  );
  await client.query(
    'DELETE FROM perennial.quarantine WHERE run = $1 AND name = $2 AND chunk = $3 AND ordinal = ANY ($4::bigint[])',
    [...where, ordinals],
  );
  await subtractRejected(
    client,
    { run, name },
    ordinals.map(() => ({ chunk, rule: parentMissing })),
  );
};

/** Updates the reason for a row whose parent now exists but which fails for another cause. */
const heldFor = async (
  { target, run, name }: LateRows,
  late: LateRow | undefined,
  reason: Rejection,
): Promise<void> => {
  await target.query(
    'UPDATE perennial.quarantine SET reasons = $5 WHERE run = $1 AND name = $2 AND chunk = $3 AND ordinal = $4',
    [run, name, late?.chunk, late?.ordinal, JSON.stringify([reason])],
  );
};

/** Returns the number of rows released from quarantine. */
const writePage = async (job: LateRows, buckets: number, page: readonly LateRow[]): Promise<number> => {
  const { target, schema, spec, writes, mapper, collisions } = job;
  const rows = page.toSorted((a, b) => a.chunk - b.chunk || Number(a.ordinal) - Number(b.ordinal));
  const hash = await loadHash();
  const [main] = writes;
  const tables = writes.map((write): TableLines & { store: LineStore } => ({
    table: write.table,
    writer: tableWriter(target, schema, write),
    store: new LineStore({ hash, keyColumns: write.upsertKey.length, buckets }),
  }));
  const storeOf = (table: string) => tables.find((one) => one.table === table)?.store;
  const stay = new Set<number>();
  await mapper.prepare?.(rows.map(({ decoded }) => refusedRow(spec.columns, decoded)));
  for (const [i, { decoded }] of rows.entries()) {
    const outcome = mapper.map(refusedRow(spec.columns, decoded));
    if (outcome.kind !== 'written') stay.add(i);
    else {
      storeOf(main.table)?.add(i, outcome.row);
      for (const { into, row } of outcome.splits) storeOf(into)?.add(i, row);
    }
  }
  const { refused, collided } = await writeRows(target, tables, 0, rows.length, stay);
  const met = new Set(collided.filter(({ table }) => table === main.table).map(({ row }) => row));
  const otherwise = [
    ...refused.filter(({ code }) => `target.${code}` !== parentMissing).map(refusal),
    ...(collisions === 'quarantine'
      ? collided.filter(({ table }) => table === main.table).map(collision)
      : []),
  ];
  for (const { row, reason } of otherwise) await heldFor(job, rows[row], reason);
  for (const { row } of [...refused, ...otherwise]) stay.add(row);
  const lost = tables.map(({ table, store }) => {
    const lines = collided.filter((one) => one.table === table).map(({ line }) => line);
    const gone = [...stay, ...met].flatMap((row) => {
      const { from, to } = store.linesOf(row, row + 1);
      return Array.from({ length: to - from }, (_, i) => from + i);
    });
    return new Set([...lines, ...gone]);
  });
  for (const { chunk, from, to } of stretchesOf(rows)) {
    const came = rows.slice(from, to).filter((_, i) => !stay.has(from + i));
    if (came.length === 0) continue;
    const parts = tables.map(({ table, store }, i) => ({
      table,
      main: table === main.table,
      ...store.within(from, to, lost[i] ?? new Set()),
    }));
    const merged = [...met].filter((row) => row >= from && row < to && !stay.has(row)).length;
    await settle(target, job, { chunk, ordinals: came.map(({ ordinal }) => ordinal), merged }, parts);
  }
  return rows.length - stay.size;
};

/**
 * All of the table's chunks must be done. Idempotent and safe to call concurrently. Returns the number of
 * rows written; rows whose parent is still missing stay in quarantine.
 */
export const writeLateRows = async (job: LateRows): Promise<number> => {
  const { target, run, name, signal, beat, rowsAtOnce = 50_000 } = job;
  const buckets = await bucketsOf(target, run, name);
  let all = 0;
  for (let turn = 0; ; turn++) {
    let came = 0;
    let last: LateRow | undefined;
    let pages = 0;
    for (;;) {
      signal.throwIfAborted();
      const page = await inTransaction(target, async () => {
        await target.query('SELECT FROM perennial.copy_table WHERE run = $1 AND name = $2 FOR UPDATE', [
          run,
          name,
        ]);
        const rows = await pageOf(job, last, turn % 2 === 1);
        if (rows.length > 0) came += await writePage(job, buckets, rows);
        return rows;
      });
      beat?.();
      pages += 1;
      last = page.at(-1);
      if (page.length < rowsAtOnce) break;
    }
    all += came;
    // If all rows fit in one page, the remaining ones are true orphans.
    if (came === 0 || pages === 1) return all;
  }
};
