import { type ChunkSizing, rowsOfNext } from '../ledger/chunk-size.ts';
import type { ReadSpec, RowBatch, SourcePort } from '../ports.ts';

/** Throttles reads from the source. */
export type ReadPace = {
  /** Waits until the next chunk may start and returns its sizing. */
  next: () => Promise<ChunkSizing>;
  /** After each chunk. */
  done: (chunk: { read: number; tookMs: number }) => Promise<void>;
};

/** Reads a table in chunks, so that no open query retains old row versions while the reader is paused. */
export async function* readPaced(
  source: SourcePort,
  spec: ReadSpec,
  pace: ReadPace,
  signal: AbortSignal,
): AsyncGenerator<RowBatch> {
  const bound = await source.upperBound(spec);
  if (bound === undefined) return;
  let last = { read: 0, tookMs: 0, largest: 0 };
  for (let after: readonly string[] | undefined; ;) {
    const aim = await pace.next();
    const began = performance.now();
    const end = await source.cut(spec, after, bound, rowsOfNext(last, aim));
    let read = 0;
    const range = { upTo: end ?? bound, ...(after === undefined ? {} : { after }) };
    for await (const batch of source.read(spec, range, signal)) {
      read += batch.length;
      yield batch;
    }
    last = { read, tookMs: performance.now() - began, largest: read };
    await pace.done(last);
    if (end === undefined) return;
    after = end;
  }
}
