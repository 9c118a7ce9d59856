import { BucketSums, loadHash } from '../checksum/bucket-sums.ts';
import { LineSink } from './line-sink.ts';
import { type MapChunk, type MappedRange, mapRange } from './map-chunk.ts';
import type { TableWriter } from './table-writer.ts';

/** A trigger of the target has dropped rows without an error. */
export class RowsSkipped extends Error {}

/** Writes the main table only, inside the caller's transaction, which must be rolled back if this throws. */
export const streamChunk = async (
  job: MapChunk,
  writer: TableWriter,
): Promise<MappedRange & { sums: Record<string, string> }> => {
  const [{ table, upsertKey }] = job.writes;
  const hash = await loadHash();
  const sums = new BucketSums(job.buckets);
  const blocks: Buffer[] = [];
  const sink = new LineSink((lines) => {
    sums.addLines(hash, lines, upsertKey.length);
    blocks.push(lines.bytes);
  });
  const copy = await writer.copy();
  const send = async (): Promise<void> => {
    for (const block of blocks.splice(0)) await copy.write(block);
  };
  const mapped = await mapRange(job, new Map([[table, sink]]), send).catch(async (error: unknown) => {
    // The session takes no ROLLBACK before its COPY has ended. The first error is the one to report.
    await Promise.allSettled([copy.end()]);
    throw error;
  });
  sink.line.flush();
  await send();
  if ((await copy.end()) !== mapped.read - mapped.heldBack.length) throw new RowsSkipped(table);
  return { ...mapped, sums: { [table]: sums.toBase64() } };
};
