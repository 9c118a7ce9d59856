/**
 * Copies the files that a snapshot listed, after the snapshot has ended: their bytes never change. An attachment from the
 * bucket is written as if it were in MongoDB, so that a restore needs no bucket.
 */
import { BSON } from 'mongodb';
import pLimit from 'p-limit';
import type { Collections } from '../../core/collections.ts';
import type { Rows } from '../../core/rows.ts';
import { chunksOf } from '../attachment/chunks.ts';
import { type Contents, isDamaged, isUnavailable } from '../attachment/content.ts';
import type { DamagedFile } from '../attachment/storage-port.ts';
import { documentsIn, type RawBatch } from './raw-batches.ts';

type Row = Rows['attachments'];

export type FileDump = {
  write: (collection: string, batch: RawBatch) => Promise<void>;
  /** Collects the files that were deleted between the snapshot and their turn. */
  deleted: Set<string>;
  damaged: DamagedFile[];
  /** Requests to the bucket that failed: in all, and since the last one that succeeded. */
  outage: { files: number; inARow: number; error?: Error };
};

const groupBytes = 4 << 20;
const filesAtOnce = 8;
/** The bucket is then given up, since each further file would wait for its timeouts. */
const maxFailuresInARow = 16;

/** Groups of at most `groupBytes`, or of one larger file. */
function* groupsOf(bson: Buffer): Generator<Row[]> {
  let group: Row[] = [];
  let bytes = 0;
  for (const document of documentsIn(bson)) {
    const row = BSON.deserialize(document) as Row;
    if (group.length > 0 && bytes + row.meta.bytes > groupBytes) {
      yield group;
      [group, bytes] = [[], 0];
    }
    group.push(row);
    bytes += row.meta.bytes;
  }
  yield group;
}

const inMongoDb = ({ objectKey: _, ...row }: Row): Row => row;

const batchOf = (documents: object[]): RawBatch => ({
  bson: Buffer.concat(documents.map((document) => BSON.serialize(document))),
  count: documents.length,
});

/** `bson`: rows of `attachments`. An unreadable attachment keeps its row and its object's key, and a deleted one is left out. */
export const dumpAttachments = async (
  contents: Contents,
  bson: Buffer,
  { write, deleted, damaged, outage }: FileDump,
): Promise<void> => {
  const limit = pLimit(filesAtOnce);
  const unread = new Set<Row>();
  const read = async (row: Row): Promise<Rows['chunks'][]> => {
    try {
      if (row.objectKey && outage.inARow >= maxFailuresInARow) throw outage.error;
      const bytes = await contents.read(row);
      if (row.objectKey) outage.inARow = 0;
      if (bytes) return chunksOf(row, bytes);
      deleted.add(row._id);
    } catch (error) {
      if (isDamaged(error)) damaged.push({ id: row._id, error: error.message });
      else if (isUnavailable(error)) {
        outage.files += 1;
        outage.inARow += 1;
        outage.error = error;
        damaged.push({ id: row._id, error: `${row.meta.sha256}: ${error.message}` });
      } else {
        limit.clearQueue();
        throw error;
      }
      unread.add(row);
    }
    return [];
  };
  for (const group of groupsOf(bson)) {
    const chunks = (await Promise.all(group.map((row) => limit(read, row)))).flat();
    const frames = group.length === 1 ? chunks.map((chunk) => [chunk]) : [chunks];
    for (const frame of frames) await write('chunks', batchOf(frame));
    const kept = group.filter(({ _id }) => !deleted.has(_id));
    await write('attachments', batchOf(kept.map((row) => (unread.has(row) ? row : inMongoDb(row)))));
  }
};

/** The chunks of releases and migration uploads. A deleted upload keeps its row, as after an interrupted removal. */
export const dumpParts = async (
  rows: Collections,
  ids: string[],
  { write, deleted }: FileDump,
): Promise<void> => {
  for (const _id of ids) {
    const part = await rows.chunks.findOne<Uint8Array>({ _id }, { raw: true });
    if (part)
      await write('chunks', { bson: Buffer.from(part.buffer, part.byteOffset, part.length), count: 1 });
    else deleted.add(_id.slice(0, _id.lastIndexOf('/')));
  }
};
