/** Reads query results as concatenated BSON, without parsing the documents or allocating for each. */
import { setImmediate } from 'node:timers/promises';
import type { mongo } from 'mongoose';

export type RawBatch = { bson: Buffer; count: number };

/** The driver's last response. Not in its published types; the backup tests cover it. */
type Buffered = { documents: { batch: { toBytes(): Uint8Array }; clear(): void } };

/** Large enough to make a round trip cheap, and small enough to stay in the processor's cache. */
const batchBytes = 1 << 20;
const firstBatchSize = 16;

/** Turns a BSON array of documents into a sequence of documents, in place, by removing each element's type and key. */
const compact = (array: Uint8Array): RawBatch => {
  const bytes = Buffer.from(array.buffer, array.byteOffset, array.length);
  let length = 0;
  let count = 0;
  for (let at = 4; at < bytes.length - 1; count += 1) {
    while (bytes[at]) at += 1;
    const start = at + 1;
    at = start + bytes.readInt32LE(start);
    bytes.copyWithin(length, start, at);
    length += at - start;
  }
  return { bson: bytes.subarray(0, length), count };
};

/** `find`: a find command, which may carry a read concern. */
export const forEachBatch = async (
  db: mongo.Db,
  find: mongo.Document,
  use: (batch: RawBatch) => Promise<void>,
): Promise<void> => {
  await using cursor = db.runCursorCommand({ ...find, batchSize: firstBatchSize });
  for (let more = await cursor.hasNext(); more;) {
    const { documents } = cursor as unknown as Buffered;
    const array = documents.batch.toBytes();
    cursor.setBatchSize(Math.ceil((cursor.bufferedCount() * batchBytes) / array.length));
    documents.clear();
    // The request for the next batch goes out first, so that the server works while this one is written.
    const writing = setImmediate().then(() => use(compact(array)));
    [more] = await Promise.all([cursor.hasNext(), writing]);
  }
};

export function* documentsIn(bson: Buffer): Generator<Buffer> {
  for (let at = 0; at < bson.length; at += bson.readInt32LE(at))
    yield bson.subarray(at, at + bson.readInt32LE(at));
}
