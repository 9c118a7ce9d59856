/** Reads and maps one source range into target lines, quarantined rows and rule counts. */

import type { Rejection, RowMapper, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { messageOf, msg, type Text } from '@perennial/messages/message';
import { loadHash } from '../checksum/bucket-sums.ts';
import type { ChunkRange, ReadSpec, RowBatch, SourcePort, WriteSpec } from '../ports.ts';
import { batchMapper } from './batch-mapper.ts';
import type { LineSink } from './line-sink.ts';
import { LineStore } from './line-store.ts';
import { RuleCounts } from './rule-counts.ts';

/** A row as the source has it. */
type OriginalRow = { raw: Uint8Array; row: SourceRow; sheetRow?: number | undefined };

export type RejectedRow = OriginalRow & { ordinal: number; reasons: Rejection[] };

const originalRow = (batch: RowBatch, index: number): OriginalRow => ({
  raw: batch.raw(index),
  row: batch.row(index),
  sheetRow: batch.sheetRow?.(index),
});

export type MappedRange = { read: number; heldBack: RejectedRow[]; rules: RuleCounts };

export type MappedChunk = MappedRange & {
  /** By target table. */
  stores: ReadonlyMap<string, LineStore>;
  /** The source's bytes of a row that was mapped, should the target refuse it. */
  sourceOf: (row: number) => OriginalRow;
};

/** A rule that ends the table's load; nothing of the chunk is written. */
export class StoppedByRule extends CodedError {
  constructor(table: string, rule: string, why: Text) {
    super(msg('row.stopsLoad', { rule, table, why: messageOf(why) }));
    this.name = 'StoppedByRule';
  }
}

export type MapChunk = {
  source: SourcePort;
  spec: ReadSpec;
  range: ChunkRange;
  mapper: RowMapper;
  /** The main table first, then those its rows are split into. */
  writes: readonly [WriteSpec, ...WriteSpec[]];
  buckets: number;
  signal: AbortSignal;
  /** After each batch, with the rows read so far. */
  beat?: (rows: number) => void;
};

/** Maps the range into `sinks`. `onBatch` is awaited after each batch, with the number of its first row. */
export const mapRange = async (
  { source, spec, range, mapper, signal, beat }: MapChunk,
  sinks: ReadonlyMap<string, LineSink>,
  onBatch: (batch: RowBatch, first: number) => unknown,
): Promise<MappedRange> => {
  const heldBack: RejectedRow[] = [];
  const rules = new RuleCounts();
  let read = 0;
  const hold = (batch: RowBatch, index: number, reasons: RejectedRow['reasons']): void =>
    void heldBack.push({ ordinal: read + index, ...originalRow(batch, index), reasons });
  const map = batchMapper({
    mapper,
    fields: spec.columns.length,
    sinks,
    say: (batch, index, outcome) => {
      if (!('kind' in outcome)) return hold(batch, index, [outcome]);
      if (outcome.kind === 'written') return rules.noticed(outcome.notices);
      if (outcome.kind === 'rejected') return hold(batch, index, [...outcome.rejections]);
      throw new StoppedByRule(spec.table, outcome.rejection.rule, outcome.rejection);
    },
  });
  for await (const batch of source.read(spec, range, signal)) {
    map(batch, read);
    await onBatch(batch, read);
    read += batch.length;
    beat?.(read);
  }
  return { read, heldBack, rules };
};

/** Keeps the source's rows and the mapped lines in memory. */
export const mapChunk = async (job: MapChunk): Promise<MappedChunk> => {
  const { writes, buckets } = job;
  const hash = await loadHash();
  const stores = new Map(
    writes.map(({ table, upsertKey }) => [
      table,
      new LineStore({ hash, keyColumns: upsertKey.length, buckets }),
    ]),
  );
  const batches: { first: number; batch: RowBatch }[] = [];
  return {
    ...(await mapRange(job, stores, (batch, first) => batches.push({ first, batch }))),
    stores,
    sourceOf: (row) => {
      const found = batches.findLast(({ first }) => first <= row);
      if (found === undefined || row - found.first >= found.batch.length)
        throw new RangeError(`the chunk has no row ${row}`);
      return originalRow(found.batch, row - found.first);
    },
  };
};
