import type { RowMapper } from '@perennial/domain/delivery/migration/row/rules';
import pg from 'pg';
import { isDataError } from '../is-permanent-error.ts';
import type { Claim } from '../ledger/claim.ts';
import { settleChunk } from '../ledger/settle.ts';
import { inTransaction } from '../ledger/transaction.ts';
import type { ChunkCount, ReadSpec, SourcePort, WriteSpec } from '../ports.ts';
import { type MappedChunk, type MappedRange, mapChunk } from './map-chunk.ts';
import { quarantineRows } from './quarantine-rows.ts';
import { collision, refusal } from './refusal.ts';
import { RowsSkipped, streamChunk } from './stream-chunk.ts';
import { tableWriter } from './table-writer.ts';
import { type Collided, type Refused, type TableLines, writeRows } from './write-rows.ts';

export type LoadChunk = {
  source: SourcePort;
  spec: ReadSpec;
  target: pg.Client;
  /** The target's schema. */
  schema: string;
  /** The main table first, then those its rows are split into. Columns start with the key. */
  writes: readonly [WriteSpec, ...WriteSpec[]];
  mapper: RowMapper;
  buckets: number;
  /** How to handle rows with a duplicate key. */
  collisions: 'merge' | 'quarantine';
  /** Tables that have had a key collision; see `tableWriter`. */
  met?: Set<string>;
  /** Tables whose last chunk had rows that the target refused. Their next chunk is not streamed. */
  refusing?: Set<string>;
  claim: Claim;
  signal: AbortSignal;
  beat?: (rows: number) => void;
  now?: () => number;
};

/** Adds rows that the target rejected, or whose key collided, to the chunk's quarantine list. */
const takeOut = (mapped: MappedChunk, refused: readonly Refused[], collided: readonly Collided[]): void => {
  for (const { row, reason } of [...refused.map(refusal), ...collided.map(collision)])
    mapped.heldBack.push({ ordinal: row, ...mapped.sourceOf(row), reasons: [reason] });
};

/** `sums` and `splits` are by target table. */
type WrittenChunk = MappedRange & {
  sums: Record<string, string>;
  splits?: Record<string, number>;
  merged?: number;
};

const writeMapped = async (job: LoadChunk, mapped: MappedChunk): Promise<WrittenChunk> => {
  const { target, schema, writes, collisions } = job;
  const tables = writes.flatMap((write): TableLines[] => {
    const store = mapped.stores.get(write.table);
    const writer = tableWriter(target, schema, write, job.met);
    return store === undefined ? [] : [{ table: write.table, writer, store }];
  });
  const { refused, collided } = await writeRows(target, tables, 0, mapped.read);
  const [main] = writes;
  if (refused.length > 0) job.refusing?.add(main.table);
  else job.refusing?.delete(main.table);
  const own = collided.filter((c) => c.table === main.table);
  takeOut(mapped, refused, collisions === 'quarantine' ? own : []);
  // The split rows of a rejected or duplicate row are dropped too.
  const without = new Set([...refused, ...own].map((r) => r.row));
  const sums: Record<string, string> = {};
  const splits: Record<string, number> = {};
  for (const { table, store } of tables) {
    const lines = collided.filter((c) => c.table === table).map((c) => c.line);
    const kept = store.without(without, lines);
    sums[table] = kept.sums.toBase64();
    if (table !== main.table) splits[table] = kept.count;
  }
  return { ...mapped, sums, splits, merged: collisions === 'merge' ? own.length : 0 };
};

const commit = (
  { target, claim, spec, now = Date.now }: LoadChunk,
  begun: number,
  write: () => Promise<WrittenChunk>,
): Promise<ChunkCount> =>
  inTransaction(target, async () => {
    const { read, heldBack, rules, sums, splits = {}, merged = 0 } = await write();
    for (const { reasons } of heldBack)
      for (const { rule, column = '' } of reasons) rules.rejected(rule, column);
    await quarantineRows(target, claim, spec.columns, heldBack);
    const quarantined = heldBack.length;
    const count = { read, written: read - quarantined - merged, quarantined, merged };
    await settleChunk(target, claim, { ...count, splits, sums, rules: rules.list(), tookMs: now() - begun });
    return count;
  });

/** Besides bad rows, this covers timeouts and deadlocks, which are likelier while each server waits for the other. */
const needsBuffering = (error: unknown): boolean =>
  error instanceof RowsSkipped ||
  (error instanceof pg.DatabaseError &&
    (isDataError(error.code ?? '') || /^(57014|40P01)$/.test(error.code ?? '')));

/**
 * Loads a chunk, committing rows, quarantine and ledger atomically. It is streamed if possible. If the target refuses a
 * row, it is read again into memory, where that row can be found. Throws `Fenced` if another lane has taken over, or
 * `StoppedByRule`; any other error is retryable.
 */
export const loadChunk = async (job: LoadChunk): Promise<ChunkCount> => {
  const { target, schema, writes, claim, collisions, signal, now = Date.now } = job;
  const begun = now();
  const chunk = { ...job, range: claim.range };
  const [main] = writes;
  const writer = tableWriter(target, schema, main, job.met);
  const isPlainCopy = writes.length === 1 && !writer.numbered && collisions === 'quarantine';
  if (isPlainCopy && !job.refusing?.has(main.table))
    try {
      return await commit(job, begun, () => streamChunk(chunk, writer));
    } catch (error) {
      if (signal.aborted || !needsBuffering(error)) throw error;
    }
  const mapped = await mapChunk(chunk);
  return commit(job, begun, () => writeMapped(job, mapped));
};
