/** A table's rows. As in a text file, a row's position is the offset of the byte after it. */
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import { type FileTable, placeOf } from '../files/file-table.ts';
import type { RowBatch } from '../ports.ts';
import { setupFault } from '../source-error.ts';
import { readRange, sizeOf } from './archive.ts';
import type { Column, Table } from './model.ts';
import type { StoredType } from './types.ts';

/** Its hexadecimal text must fit into one string. */
const maxValueBytes = 200_000_000;

export const unknownType = (table: Table, { name, declared }: Column): Error =>
  setupFault(msg('bacpac.unknownType', { column: `${table.name}.${name}`, type: declared.name }));

/** Finds the fields of one row at a time. */
class RowScanner {
  readonly #table: Table;
  readonly #types: StoredType[];
  readonly #starts: number[] = [];
  /** -1 for NULL. */
  readonly #lengths: number[] = [];

  constructor(table: Table) {
    this.#table = table;
    this.#types = table.columns.map((column) => {
      if (!column.stored) throw unknownType(table, column);
      return column.stored;
    });
    if (this.#types.length === 0) throw new Error(`${table.name} has no stored column`);
  }

  /** Returns the row's end. If that is past the buffer, it is the least length that the buffer needs. */
  scan(bytes: Buffer, start: number): number {
    let at = start;
    for (const [i, { prefix, size }] of this.#types.entries()) {
      if (at + prefix > bytes.length) return at + prefix;
      let length = size ?? 0;
      if (prefix > 0) length = prefix === 8 ? Number(bytes.readBigInt64LE(at)) : bytes.readIntLE(at, prefix);
      const isValid = length >= 0 && length === (size ?? length) && length <= maxValueBytes;
      if (length !== -1 && !isValid) {
        const column = `${this.#table.name}.${this.#table.columns[i]?.name}`;
        throw setupFault(msg('bacpac.valueLength', { column, length }));
      }
      this.#starts[i] = at + prefix;
      this.#lengths[i] = length;
      at += prefix + Math.max(0, length);
    }
    return at;
  }

  /** Returns field `i` of the last scanned row. */
  field(bytes: Buffer, i: number): Field {
    const [start = 0, length = -1] = [this.#starts[i], this.#lengths[i]];
    return length === -1 ? null : (this.#types[i]?.decode?.(bytes.subarray(start, start + length)) ?? null);
  }
}

/** Whole rows. `offset` is that of `bytes` in the table's data. */
type Block = { bytes: Buffer; offset: number; ends: number[] };

async function* blocksOf(table: Table, from: number, to: number): AsyncGenerator<Block> {
  if (from >= to) return;
  const scanner = new RowScanner(table);
  let pieces: Buffer[] = [];
  let [offset, size, needed] = [from, 0, 0];
  for await (const piece of readRange(table.parts, from, to)) {
    pieces.push(piece);
    size += piece.length;
    if (size < needed) continue;
    const bytes = Buffer.concat(pieces);
    const ends: number[] = [];
    let end = scanner.scan(bytes, 0);
    for (; end <= size; end = scanner.scan(bytes, end)) ends.push(end);
    const used = ends.at(-1) ?? 0;
    if (used > 0) yield { bytes, offset, ends };
    pieces = [bytes.subarray(used)];
    offset += used;
    size -= used;
    needed = end - used;
  }
  if (size > 0) throw setupFault(msg('bacpac.incompleteRow', { table: table.name }));
}

const batchOf = (
  { bytes, offset, ends }: Block,
  scanner: RowScanner,
  places: readonly number[],
): RowBatch => {
  const row = (index: number): Field[] => {
    const end = scanner.scan(bytes, ends[index - 1] ?? 0);
    return places.map((place) => (place === -1 ? String(offset + end) : scanner.field(bytes, place)));
  };
  return {
    length: ends.length,
    each: (take) => {
      for (const index of ends.keys()) take(row(index), index);
    },
    row,
    raw: (index) => bytes.subarray(ends[index - 1] ?? 0, ends[index]),
  };
};

export const tableRows = (table: Table): FileTable => {
  const size = sizeOf(table.parts);
  return {
    columns: table.columns.map(({ name }) => name),
    encoding: 'utf-16le',
    bytes: size,
    upperBound: async () => (size === 0 ? undefined : String(size)),
    cut: async (after, upTo, rows) => {
      let left = rows;
      for await (const { offset, ends } of blocksOf(table, Number(after ?? 0), Number(upTo))) {
        const end = ends[left - 1];
        if (end !== undefined) return offset + end < Number(upTo) ? String(offset + end) : undefined;
        left -= ends.length;
      }
      return undefined;
    },
    read: async function* (places, { after, upTo }, signal) {
      const unknown = table.columns.find(({ stored }, i) => places.includes(i) && !stored?.decode);
      if (unknown) throw unknownType(table, unknown);
      for await (const block of blocksOf(table, placeOf(after) ?? 0, placeOf(upTo) ?? size)) {
        signal.throwIfAborted();
        yield batchOf(block, new RowScanner(table), places);
      }
    },
    count: async () => {
      let rows = 0;
      for await (const { ends } of blocksOf(table, 0, size)) rows += ends.length;
      return BigInt(rows);
    },
  };
};
