import { TextDecoder } from 'node:util';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import type { Dialect, FileEncoding } from '@perennial/tabular/stream/dialect';
import type { RecordBlock } from '@perennial/tabular/stream/read-records';
import type { RecordFault, RecordScanner } from '@perennial/tabular/stream/record-scanner';
import type { RowBatch, RowFault } from '../ports.ts';
import { decoderOf, type StrictDecoder } from '../text-decoder.ts';

/** Pseudo-column with a row's position: the byte offset after the record, or the row number in a sheet. */
export const offsetColumn = '$offset';

const isAscii = (bytes: Buffer, start: number, end: number): boolean => {
  for (let at = start; at < end; at += 1) if ((bytes[at] ?? 0) > 0x7f) return false;
  return true;
};

export const fileDecoder = (encoding: FileEncoding): StrictDecoder =>
  encoding === 'utf-16le'
    ? new TextDecoder('utf-16le', { fatal: true, ignoreBOM: true })
    : decoderOf(encoding);

/** Returns a function that decodes the fields of one scanned record. A field that is invalid in the encoding stays bytes. */
export const fieldReader = ({ encoding, quote, nullText }: Dialect) => {
  const decoder = fileDecoder(encoding);
  const decode = (bytes: Buffer, start: number, end: number): Field => {
    // A Buffer's own decoding is much faster, but replaces invalid bytes.
    const text = encoding === 'utf-8' ? bytes.toString('utf8', start, end) : '\uFFFD';
    try {
      return text.includes('\uFFFD') ? decoder.decode(bytes.subarray(start, end)) : text;
    } catch {
      return { bytes: Uint8Array.from(bytes.subarray(start, end)), undecodable: true };
    }
  };
  return (bytes: Buffer, { starts, ends, quoted, count }: RecordScanner) => {
    const first = starts[0] ?? 0;
    // One call for the record costs as much as one for a field.
    const record = bytes.toString('latin1', first, ends[count - 1]);
    return (place: number): Field => {
      const [start, end] = [starts[place] ?? 0, ends[place] ?? 0];
      const isPlain = encoding !== 'utf-16le' && isAscii(bytes, start, end);
      const value = isPlain ? record.slice(start - first, end - first) : decode(bytes, start, end);
      if (typeof value !== 'string') return value;
      if (quoted[place]) return quote === undefined ? value : value.replaceAll(quote + quote, quote);
      if (value === nullText) return null;
      // bcp writes one NUL character for a text that is empty and nothing for NULL.
      return quote === undefined && value === '\0' ? '' : value;
    };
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
    const fieldAt = read(bytes, scanner);
    return places.map((place) => {
      if (place === -1) return String(offset + end);
      // A malformed record may have too few fields.
      return place < scanner.count ? fieldAt(place) : null;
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
