/** Reads a text file of any size in pieces, in the encodings that `decodeText` detects. */
import { isAscii } from 'node:buffer';
import { createReadStream } from 'node:fs';
import { byteOrderMark, decoderFor, encodingOf } from '../decode.ts';

const pieceBytes = 256 * 1024;

const piecesOf = (path: string): AsyncIterable<Buffer> =>
  createReadStream(path, { highWaterMark: pieceBytes });

/** Whole lines from where the file stops being ASCII, which may be far into it. */
const sampleOf = async (path: string): Promise<Buffer> => {
  const pieces: Buffer[] = [];
  for await (const piece of piecesOf(path)) {
    if (pieces.length === 0 && isAscii(piece) && !piece.includes(0)) continue;
    if (pieces.push(piece) === 3) break;
  }
  const sample = Buffer.concat(pieces);
  if (pieces.length < 3) return sample;
  // In UTF-16 any even offset ends a code unit. In the other encodings, a space, comma or line end ends a character.
  return sample.subarray(
    0,
    sample.includes(0) ? sample.length : sample.findLastIndex((byte) => byte < 0x30) + 1,
  );
};

const isValid = async (path: string, encoding: string): Promise<boolean> => {
  const decoder = decoderFor(encoding);
  try {
    for await (const piece of piecesOf(path)) decoder.decode(piece, { stream: true });
    decoder.decode();
    return true;
  } catch (error) {
    if (error instanceof TypeError) return false;
    throw error;
  }
};

export type TextFile = {
  encoding: string;
  /** Some bytes are not valid in the encoding. They are read as U+FFFD. */
  damaged: boolean;
  /** May be called again. `bytes` is the length of the file up to the end of `text`. */
  pieces: () => AsyncGenerator<{ text: string; bytes: number }>;
};

/** @throws TableError `encoding` */
export const openTextFile = async (path: string, named?: string): Promise<TextFile> => {
  const sample = await sampleOf(path);
  const encoding = byteOrderMark(sample)?.encoding ?? named ?? encodingOf(sample);
  return {
    encoding,
    damaged: !(await isValid(path, encoding)),
    async *pieces() {
      const decoder = decoderFor(encoding, false);
      let bytes = 0;
      for await (const piece of piecesOf(path)) {
        const text = decoder.decode(piece, { stream: true });
        const isFirst = bytes === 0;
        bytes += piece.length;
        yield { text: isFirst ? text.replace(/^\uFEFF+/, '') : text, bytes };
      }
      yield { text: decoder.decode(), bytes };
    },
  };
};
