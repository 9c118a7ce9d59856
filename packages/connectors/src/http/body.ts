import type { IncomingMessage } from 'node:http';
import { pipeline, Readable, type Transform } from 'node:stream';
import { createBrotliDecompress, createInflateRaw, createUnzip, createZstdDecompress } from 'node:zlib';
import { byteOrderMark } from '@perennial/tabular/decode';

/** Applies before and after each decompression. */
const maxBytes = 1_000_000;
const maxEncodings = 3;

type Bytes = { bytes: Buffer; truncated: boolean };

/** `isPartial`: the stream decompresses truncated input, so an unexpected end is no error. */
const readStart = async (stream: AsyncIterable<Buffer>, isPartial = false): Promise<Bytes> => {
  const chunks: Buffer[] = [];
  let size = 0;
  try {
    for await (const chunk of stream) {
      chunks.push(chunk);
      size += chunk.length;
      if (size > maxBytes) break;
    }
  } catch (error) {
    if (!isPartial || size === 0) throw error;
  }
  return { bytes: Buffer.concat(chunks), truncated: isPartial || size > maxBytes };
};

const decompressor = (encoding: string, bytes: Buffer): Transform => {
  if (encoding === 'br') return createBrotliDecompress();
  if (encoding === 'zstd') return createZstdDecompress();
  // Some servers send deflate without the zlib header.
  return encoding === 'deflate' && (bytes.readUInt8() & 0x0f) !== 8 ? createInflateRaw() : createUnzip();
};

const decode = (bytes: Buffer, contentType = ''): string => {
  const charset =
    byteOrderMark(bytes)?.encoding ??
    /charset\s*=\s*["']?([\w-]+)/i.exec(contentType)?.[1] ??
    /<(?:meta[^>]+charset|\?xml[^>]+encoding)\s*=\s*["']?(?!utf-16)([\w-]+)/i.exec(
      bytes.toString('latin1', 0, 4_096),
    )?.[1];
  try {
    return new TextDecoder(charset).decode(bytes);
  } catch (error) {
    // An unknown charset.
    if (error instanceof RangeError) return bytes.toString();
    throw error;
  }
};

export type Body = {
  body: string;
  /** The same bytes read as UTF-8, for servers that declare the wrong charset. */
  utf8: string;
  truncated: boolean;
};

/** Returns the first megabyte of a response, decompressed and decoded. The rest is not read. */
export const readBody = async (response: IncomingMessage): Promise<Body> => {
  const encodings =
    response.headers['content-encoding']?.toLowerCase().match(/\b(gzip|deflate|br|zstd)\b/g) ?? [];
  let read = await readStart(response);
  for (const encoding of encodings.slice(-maxEncodings).reverse()) {
    if (read.bytes.length === 0) break;
    // Errors surface where the stream is read.
    const stream = pipeline(Readable.from(read.bytes), decompressor(encoding, read.bytes), () => undefined);
    read = await readStart(stream, read.truncated);
  }
  const { bytes, truncated } = read;
  return { body: decode(bytes, response.headers['content-type']), utf8: bytes.toString(), truncated };
};
