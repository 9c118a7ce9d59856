import { TextDecoder } from 'node:util';
import type { Field } from '@perennial/domain/migration/row/rules';
import { msg } from '@perennial/messages/message';
import type { Dialect, FileEncoding } from '@perennial/tabular/stream/dialect';
import type { RecordBlock } from '@perennial/tabular/stream/read-records';
import type { RecordFault, RecordScanner } from '@perennial/tabular/stream/record-scanner';
import type { RowBatch, RowFault } from '../ports.ts';
import { decoderOf, type StrictDecoder } from '../text-decoder.ts';

/** Pseudo-column with a row's position: the byte offset after the record, or the row number in a sheet. */
export const offsetColumn = '$offset';

const beyondAscii = /[\x80-\xff]/;

export const fileDecoder = (encoding: FileEncoding): StrictDecoder =>
  encoding === 'utf-16le'
    ? new TextDecoder('utf-16le', { fatal: true, ignoreBOM: true })
    : decoderOf(encoding);

/** Decodes a field, or returns its bytes if they are invalid in the encoding. */
export const fieldReader = ({ encoding, quote, nullText }: Dialect) => {
  const decoder = fileDecoder(encoding);
  const doubled = quote === undefined ? undefined : quote + quote;
  const text = (bytes: Buffer): string => {
    if (encoding === 'utf-16le') return decoder.decode(bytes);
    const plain = bytes.toString('latin1');
    return beyondAscii.test(plain) ? decoder.decode(bytes) : plain;
  };
  return (bytes: Buffer, start: number, end: number, quoted: boolean): Field => {
    const part = bytes.subarray(start, end);
    let value: string;
    try {
      value = text(part);
    } catch {
      return { bytes: Uint8Array.from(part), undecodable: true };
    }
    if (quoted)
      return doubled === undefined || quote === undefined ? value : value.replaceAll(doubled, quote);
    if (value === nullText) return null;
    // bcp writes one NUL character for a text that is empty and nothing for NULL.
    return quote === undefined && value === '\0' ? '' : value;
  };
};

const faults: Readonly<Record<RecordFault, RowFault>> = {
  quotes: { rule: 'file.quotes', ...msg('row.unpairedQuotes') },
  long: { rule: 'file.long', ...msg('row.endless') },
};

const faultOf = (found: RecordFault | undefined, fields: number, expected: number): RowFault | undefined => {
  if (found !== undefined) return faults[found];
  return fields === expected
    ? undefined
    : { rule: 'file.fields', ...msg('row.fieldCount', { fields, expected }) };
};

export type BatchShape = {
  /** Number of columns in the file. */
  width: number;
  /** Index of each requested column; -1 selects the record's position. */
  places: readonly number[];
  scanner: RecordScanner;
  read: ReturnType<typeof fieldReader>;
};

/** Keeps only the block's bytes and decodes fields on demand. */
export const recordBatch = (block: RecordBlock, { width, places, scanner, read }: BatchShape): RowBatch => {
  const { bytes, offset, starts, ends } = block;
  const rowAt = (index: number): Field[] => {
    const end = ends[index] ?? 0;
    scanner.scan(bytes, starts[index] ?? 0, end, true);
    return places.map((place) => {
      if (place === -1) return String(offset + end);
      // A malformed record may have too few fields.
      if (place >= scanner.count) return null;
      return read(
        bytes,
        scanner.starts[place] ?? 0,
        scanner.ends[place] ?? 0,
        scanner.quoted[place] ?? false,
      );
    });
  };
  return {
    length: starts.length,
    each: (take) => {
      for (let i = 0; i < starts.length; i++) take(rowAt(i), i);
    },
    row: rowAt,
    raw: (index) => bytes.subarray(starts[index], ends[index]),
    fault: (index) => faultOf(block.faults.get(index), block.fields[index] ?? 0, width),
  };
};
