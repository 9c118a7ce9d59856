import { type ChunkAim, rowsOfNext } from '../ledger/chunk-size.ts';
import type { ReadSpec, RowBatch, SourcePort } from '../ports.ts';

/** How hard a reader may press on the source. */
export type ReadPace = {
  /** Before each chunk: how large it may be, once the reader may go on. */
  next: () => Promise<ChunkAim>;
  /** After each chunk. */
  done: (chunk: { read: number; tookMs: number }) => Promise<void>;
};

/**
 * The rows that a table has now, chunk by chunk: while the reader rests, the source has no query of it open that would keep
 * old rows alive.
 */
export async function* readPaced(
  source: SourcePort,
  spec: ReadSpec,
  pace: ReadPace,
  signal: AbortSignal,
): AsyncGenerator<RowBatch> {
  const bound = await source.upperBound(spec);
  if (bound === undefined) return;
  let last = { read: 0, tookMs: 0, largest: 0 };
  for (let after: readonly string[] | undefined; ; ) {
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
