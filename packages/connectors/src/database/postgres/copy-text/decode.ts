/**
 * Decodes COPY text to fields. Unescapes byte by byte, as the server escapes: in a SQL_ASCII database a GBK
 * trail byte may be a backslash and is then doubled.
 */
import { isUtf8 } from 'node:buffer';
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import type { RowBatch } from '../../ports.ts';
import { decoderOf, type StrictDecoder } from '../../text-decoder.ts';
import type { Lines } from './row-reader.ts';

const unescapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f', v: '\v' };

/** `\x41` and `\101` are read, too: the format allows them, though no server writes them. */
export const unescapeText = (text: string): string =>
  text.replace(/\\(?:x([0-9a-fA-F]{1,2})|([0-7]{1,3})|(.))/gs, (_, hex, octal, one) => {
    if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
    if (octal !== undefined) return String.fromCharCode(Number.parseInt(octal, 8) & 0xff);
    return unescapes[one] ?? one;
  });

const beyondAscii = /[\x80-\xff]/;

/** Fields of a line whose characters are bytes. */
const fieldsOfBytes = (line: string, decoder: StrictDecoder): Field[] =>
  line.split('\t').map((field): Field => {
    if (field === '\\N') return null;
    const clean = field.includes('\\') ? unescapeText(field) : field;
    if (!beyondAscii.test(clean)) return clean;
    const bytes = Buffer.from(clean, 'latin1');
    try {
      return decoder.decode(bytes);
    } catch {
      return { bytes, undecodable: true };
    }
  });

/** One field of clean UTF-8; `text` has a character for each of the bytes. */
export const cleanField = (text: string, bytes: Buffer, start: number, end: number): string | null => {
  let isPlain = true;
  for (let i = start; i < end && isPlain; i++) {
    const byte = bytes[i] ?? 0;
    isPlain = byte < 0x80 && byte !== 0x5c;
  }
  if (isPlain) return text.slice(start, end);
  const field = bytes.toString('utf8', start, end);
  if (field === '\\N') return null;
  return field.includes('\\') ? unescapeText(field) : field;
};

const fieldsOfText = (line: string): Field[] => {
  const fields: Field[] = line.split('\t');
  if (!line.includes('\\')) return fields;
  return fields.map((field) =>
    field === '\\N' ? null : typeof field === 'string' && field.includes('\\') ? unescapeText(field) : field,
  );
};

const textLines = (text: string): string[] => {
  const lines = text.split('\n');
  lines.pop();
  return lines;
};

const batchOf = (lines: Lines, encoding: Encoding, decoder: StrictDecoder): RowBatch => {
  const { bytes, ends } = lines;
  // Fast path. If the block is not valid UTF-8, each field is decoded separately.
  const clean = encoding === 'utf-8' && isUtf8(bytes);
  const raw = (index: number): Buffer => bytes.subarray(ends[index - 1] ?? 0, (ends[index] ?? 0) - 1);
  return {
    length: ends.length,
    ...(clean ? { lines: () => lines } : {}),
    each: (take) => {
      const fieldsOf = clean ? fieldsOfText : (line: string) => fieldsOfBytes(line, decoder);
      const all = textLines(bytes.toString(clean ? 'utf8' : 'latin1'));
      for (const [index, line] of all.entries()) take(fieldsOf(line), index);
    },
    row: (index) => fieldsOfBytes(raw(index).toString('latin1'), decoder),
    raw,
  };
};

export async function* decodeCopy(
  blocks: AsyncIterable<Lines>,
  encoding: Encoding,
): AsyncGenerator<RowBatch> {
  const decoder = decoderOf(encoding);
  for await (const lines of blocks) yield batchOf(lines, encoding, decoder);
}
