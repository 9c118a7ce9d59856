import type { RowMapper, RowOutcome, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type { RowBatch, RowFault } from '../ports.ts';
import { LineMapper } from './line-mapper.ts';
import type { LineSink } from './line-sink.ts';

export type BatchMapper = {
  mapper: RowMapper;
  /** Number of columns read; the mapper's come first. */
  fields: number;
  /** By table written to; the main one first. */
  sinks: ReadonlyMap<string, LineSink>;
  /** Substitutes the row to map. Undefined skips it. */
  asWritten?: (row: SourceRow) => SourceRow | undefined;
  /** Receives each row's outcome or parse error. Not called for rows copied verbatim. */
  say?: (batch: RowBatch, index: number, outcome: RowOutcome | RowFault) => void;
};

/** Maps batches, copying bytes directly where possible. `first` is the number of the batch's first row. */
export const batchMapper = ({ mapper, fields, sinks, asWritten, say }: BatchMapper) => {
  const to = (table: string | undefined): LineSink => {
    const sink = sinks.get(table ?? '');
    if (sink === undefined) throw new Error(`the mapping writes to ${table}, which the plan does not name`);
    return sink;
  };
  const main = to(sinks.keys().next().value);
  const { parts } = mapper;
  const byLine = parts && asWritten === undefined ? new LineMapper(mapper, parts, fields, main) : undefined;
  const note = (batch: RowBatch, index: number, row: number, outcome: RowOutcome): void => {
    if (outcome.kind === 'written') for (const split of outcome.splits) to(split.into).add(row, split.row);
    say?.(batch, index, outcome);
  };
  return (batch: RowBatch, first: number): void => {
    const lines = byLine && batch.lines?.();
    if (lines && byLine) {
      byLine.begin(lines);
      for (let index = 0; index < batch.length; index++) {
        const outcome = byLine.map(index, first + index);
        if (outcome !== undefined) note(batch, index, first + index, outcome);
      }
      return;
    }
    batch.each((row, index) => {
      const fault = batch.fault?.(index);
      if (fault !== undefined) return say?.(batch, index, fault);
      const written = asWritten ? asWritten(row) : row;
      if (written === undefined) return;
      const outcome = mapper.map(written);
      if (outcome.kind === 'written') main.add(first + index, outcome.row);
      note(batch, index, first + index, outcome);
    });
  };
};
