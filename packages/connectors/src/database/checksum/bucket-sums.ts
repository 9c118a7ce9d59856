/**
 * Checksums of rows that do not depend on their order: each row's line (its canonical text as COPY writes it, so that
 * NULL differs from any string and no two rows read alike) is hashed, and the hashes of a bucket are added. The bucket
 * follows from the key alone; so both sides put a row into the same one, and a difference leads to few rows.
 */
import xxhash, { type XXHashAPI } from 'xxhash-wasm';
import type { Lines } from '../postgres/copy-text/row-reader.ts';

let api: XXHashAPI | undefined;

/** Has to be awaited once before lines are hashed. */
export const loadHash = async (): Promise<XXHashAPI> => {
  api ??= await xxhash();
  return api;
};

const tab = 9;

/**
 * Follows from the first `keyColumns` fields of the line from `start` to before `end`; 0: from all of them. FNV-1a with
 * its bits mixed: keys are short, and a call of the hash for lines costs more than they do.
 */
export const bucketOf = (
  bytes: Uint8Array,
  start: number,
  end: number,
  keyColumns: number,
  buckets: number,
): number => {
  let left = keyColumns;
  let h = 0x811c9dc5;
  for (let i = start; i < end; i++) {
    const byte = bytes[i] ?? 0;
    if (byte === tab && --left === 0) break;
    h = Math.imul(h ^ byte, 0x01000193);
  }
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  return (h ^ (h >>> 13)) & (buckets - 1);
};

export type RowHash = { bucket: number; hash: bigint };

/** `line` without its newline; its first `keyColumns` fields are the key. `buckets` is a power of two. */
export const hashRow = (hash: XXHashAPI, line: Uint8Array, keyColumns: number, buckets: number): RowHash => ({
  bucket: bucketOf(line, 0, line.length, keyColumns, buckets),
  hash: hash.h64Raw(line),
});

export class BucketSums {
  readonly sums: BigUint64Array;

  constructor(buckets: number) {
    if (buckets < 1 || (buckets & (buckets - 1)) !== 0)
      throw new RangeError(`${buckets} buckets are no power of two`);
    this.sums = new BigUint64Array(buckets);
  }

  add({ bucket, hash }: RowHash): void {
    this.sums[bucket] = BigInt.asUintN(64, (this.sums[bucket] ?? 0n) + hash);
  }

  /** Lines with their newlines, the key first. */
  addLines(hash: XXHashAPI, { bytes, ends }: Lines, keyColumns: number): void {
    const { buffer, byteOffset } = bytes;
    const { sums } = this;
    let start = 0;
    for (const next of ends) {
      const end = next - 1;
      const bucket = bucketOf(bytes, start, end, keyColumns, sums.length);
      const line = new Uint8Array(buffer, byteOffset + start, end - start);
      sums[bucket] = BigInt.asUintN(64, (sums[bucket] ?? 0n) + hash.h64Raw(line));
      start = next;
    }
  }

  /** Of a row that was taken back. */
  subtract({ bucket, hash }: RowHash): void {
    this.sums[bucket] = BigInt.asUintN(64, (this.sums[bucket] ?? 0n) - hash);
  }

  addAll(other: BucketSums): void {
    for (const [bucket, hash] of other.sums.entries()) this.add({ bucket, hash });
  }

  /** What is left once these rows are taken out. */
  without(other: BucketSums): BucketSums {
    const left = new BucketSums(this.sums.length);
    left.addAll(this);
    for (const [bucket, hash] of other.sums.entries()) left.subtract({ bucket, hash });
    return left;
  }

  /** Buckets that are not the same on both sides. */
  differing(other: BucketSums): number[] {
    if (other.sums.length !== this.sums.length)
      throw new RangeError('sums over another number of buckets cannot be compared');
    return [...this.sums.keys()].filter((bucket) => this.sums[bucket] !== other.sums[bucket]);
  }

  /** Eight bytes a bucket, little endian, as base64. */
  toBase64(): string {
    const bytes = Buffer.alloc(this.sums.length * 8);
    this.sums.forEach((sum, i) => void bytes.writeBigUInt64LE(sum, i * 8));
    return bytes.toString('base64');
  }

  static fromBase64(text: string): BucketSums {
    const bytes = Buffer.from(text, 'base64');
    const sums = new BucketSums(bytes.length / 8);
    for (let i = 0; i < sums.sums.length; i++) sums.sums[i] = bytes.readBigUInt64LE(i * 8);
    return sums;
  }
}
