/** The bytes of an attachment in MongoDB. */
import type { Collections } from '../../core/collections.ts';
import type { Rows } from '../../core/rows.ts';

type Chunked = Pick<Rows['attachments'], '_id' | 'chunks'>;

/** Well below the 16 MB a document may have. */
export const chunkBytes = 4 * 1024 * 1024;

export const chunkIds = ({ _id, chunks }: Chunked): string[] =>
  Array.from({ length: chunks }, (_, i) => `${_id}/${i}`);

export const chunksOf = (file: Chunked, bytes: Uint8Array): Rows['chunks'][] => {
  const whole = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return chunkIds(file).map((_id, i) => ({
    _id,
    bytes: whole.subarray(i * chunkBytes, (i + 1) * chunkBytes),
  }));
};

/** The same bytes always land in the same chunks, so a repeat after a crash overwrites them. */
export const writeChunks = async (rows: Collections, file: Chunked, content: Uint8Array): Promise<void> => {
  for (const { _id, bytes } of chunksOf(file, content)) {
    await rows.chunks.replaceOne({ _id }, { bytes }, { upsert: true });
    // The driver copies each chunk twice, and V8 lets 64 MB of such copies pile up. Only notification exposes `gc`.
    if (file.chunks > 1) globalThis.gc?.({ type: 'minor' });
  }
};

/** Returns undefined if a chunk is missing. */
export const readChunks = async (rows: Collections, file: Chunked): Promise<Buffer | undefined> => {
  const parts: Uint8Array[] = [];
  for (const _id of chunkIds(file)) {
    const chunk = await rows.chunks.findOne({ _id }, { promoteBuffers: true });
    if (!chunk) return undefined;
    parts.push(chunk.bytes);
  }
  return Buffer.concat(parts);
};
