/**
 * Rows in the form of MySQL's own protocol: each field a length and its bytes, 0xFB for NULL. One buffer holds many
 * rows, so that a chunk costs its bytes and not its fields. Source: MySQL, "Protocol::LengthEncodedString".
 */

export const nullMark = 0xfb;

/** Room for the row that fills a block, which would otherwise double every block's buffer. */
const lastRowBytes = 16_384;

/** `ends[i]` is where row i ends. */
export type RowBlock = { bytes: Buffer; ends: readonly number[] };

export class RowBlockWriter {
  #bytes: Buffer;
  #at = 0;
  #ends: number[] = [];
  readonly #size: number;

  /** Bytes after which a block is full; a row that is longer makes a block of its own. */
  constructor(size = 96 * 1024) {
    this.#size = size;
    this.#bytes = Buffer.allocUnsafe(size + lastRowBytes);
  }

  get full(): boolean {
    return this.#at >= this.#size;
  }

  /** One row as the server has sent it. */
  add(row: Buffer): void {
    const needed = row.length;
    if (this.#at + needed > this.#bytes.length) {
      const wider = Buffer.allocUnsafe(Math.max(this.#at + needed, this.#bytes.length + this.#size));
      this.#bytes.copy(wider, 0, 0, this.#at);
      this.#bytes = wider;
    }
    this.#bytes.set(row, this.#at);
    this.#at += needed;
    this.#ends.push(this.#at);
  }

  /** Returns the rows added since the last call, if any. */
  take(): RowBlock | undefined {
    if (this.#ends.length === 0) return undefined;
    const block = { bytes: this.#bytes.subarray(0, this.#at), ends: this.#ends };
    this.#bytes = Buffer.allocUnsafe(this.#size + lastRowBytes);
    this.#at = 0;
    this.#ends = [];
    return block;
  }
}

/** `text` is the buffer as latin1. Slicing it is much cheaper than decoding each field. */
export type FieldReader<T> = (bytes: Buffer, start: number, end: number, text: string) => T;

/** The fields of the row that begins at `start`, one reader for each. */
export const readRow = <T>(
  bytes: Buffer,
  start: number,
  readers: readonly FieldReader<T>[],
  text: string,
): (T | null)[] => {
  const row = new Array<T | null>(readers.length);
  let at = start;
  let i = 0;
  for (const read of readers) {
    const first = bytes[at] ?? 0;
    if (first === nullMark) {
      row[i++] = null;
      at += 1;
      continue;
    }
    let length = first;
    at += 1;
    if (first === 0xfc) {
      length = bytes.readUInt16LE(at);
      at += 2;
    } else if (first === 0xfd) {
      length = bytes.readUIntLE(at, 3);
      at += 3;
    } else if (first === 0xfe) {
      length = Number(bytes.readBigUInt64LE(at));
      at += 8;
    }
    row[i++] = read(bytes, at, at + length, text);
    at += length;
  }
  return row;
};
