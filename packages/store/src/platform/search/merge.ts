/** Chooses neighbouring segments and rewrites them as one, without their outdated documents. */
import { bitsFor, bucketOf, bucketWriter, bytesIn, decodeList, forEachMergedList } from './postings.ts';
import type { SegmentRef } from './row.ts';
import { bucketId, type SegmentRows } from './segments.ts';
import { joinTables, outdatedIn } from './table.ts';

/** Keeps a segment's table far below MongoDB's 16 MB per row. */
const maxDocuments = 100_000;
/** A segment is merged with all newer ones once they hold this many times its documents. */
const growth = 3;
/** A merge holds 2^7 rows of its output in memory at a time. */
const bitsPerPass = 7;

/** Positions in the list of segments, half-open. */
export type Run = { from: number; to: number };

export const runToMerge = (segments: readonly Pick<SegmentRef, 'documents'>[]): Run | undefined => {
  let newer = 0;
  let run: Run | undefined;
  for (let from = segments.length - 1; from >= 0; from -= 1) {
    const documents = segments[from]?.documents ?? 0;
    if (newer + documents > maxDocuments) break;
    if (newer >= growth * documents) run = { from, to: segments.length };
    newer += documents;
  }
  return run;
};

/** Consecutive buckets of one input, joined. `positions` maps its documents to those of the output. */
type Input = { lists: Buffer; positions: Int32Array };

export type Writer = {
  tenant: string;
  segment: Pick<SegmentRef, 'id' | 'rev'>;
  renewLease: () => Promise<void>;
};

export const mergeSegments = async (
  stored: SegmentRows,
  { tenant, segment, renewLease }: Writer,
  all: readonly SegmentRef[],
  { from, to }: Run,
): Promise<SegmentRef> => {
  const tables = await stored.tables(tenant, all);
  const inputs = all.slice(from, to);
  const { table, moved } = joinTables(tables.slice(from, to), outdatedIn(tables).slice(from, to));
  const bits = bitsFor(inputs.reduce((sum, input) => sum + input.bytes, 0));
  const passBits = Math.max(0, bits - bitsPerPass);
  const decoded = new Int32Array(Math.max(...inputs.map((input) => input.documents)));
  let bytes = 0;
  for (let pass = 0; pass < 2 ** passBits; pass += 1) {
    const loaded: Input[] = [];
    for (const [i, input] of inputs.entries()) {
      const share = 2 ** (input.bits - passBits);
      const ids = Array.from({ length: Math.ceil(share) }, (_, n) =>
        bucketId(tenant, input, Math.floor(pass * share) + n),
      );
      const found = await stored.read(ids);
      loaded.push({
        lists: Buffer.concat(ids.flatMap((id) => found.get(id) ?? [])),
        positions: moved[i] ?? new Int32Array(),
      });
    }
    const count = 2 ** (bits - passBits);
    const writer = bucketWriter(bits, pass * count, count);
    forEachMergedList(loaded, ({ lists, positions }, hash, start, end) => {
      if (bucketOf(hash, passBits) !== pass) return;
      const found = decodeList(lists, start, end, decoded);
      for (let n = 0; n < found; n += 1) {
        const posting = decoded[n] ?? 0;
        const position = positions[posting >> 8] ?? -1;
        if (position >= 0) writer.add(hash, (position << 8) | (posting & 255));
      }
    });
    const buckets = writer.finish();
    bytes += bytesIn(buckets);
    await stored.write(tenant, segment, pass * count, buckets);
    if (pass % 8 === 7) await renewLease();
  }
  await stored.writeTable(tenant, segment, table);
  return { ...segment, documents: table.keys.length, bytes, bits };
};
