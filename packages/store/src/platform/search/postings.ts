/**
 * The binary form of posting lists. A bucket is a sequence of terms, each a 32-bit hash, a 32-bit byte count and its
 * postings. A posting is the varint gap to the previous document, and a byte with two 4-bit term frequencies: in all
 * text, and in the text that customers may read.
 */

export const maxFrequency = 15;
const headerBytes = 8;

/** FNV-1a with a final mix, as a signed integer. The leading bits choose the bucket. */
export const hashOf = (term: string): number => {
  let hash = 0x811c9dc5;
  for (let i = 0; i < term.length; i += 1) {
    hash = Math.imul(hash ^ term.charCodeAt(i), 0x01000193);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0x85ebca6b);
  return hash ^ (hash >>> 13);
};

export const bucketOf = (hash: number, bits: number): number => (bits === 0 ? 0 : hash >>> (32 - bits));

/** Aims at rows of about 4 kB. */
export const bitsFor = (bytes: number): number => Math.max(0, Math.ceil(Math.log2(bytes / 8_192)));

/** Encodes postings that arrive in the order of their unsigned hash, and within a hash by document. */
export const bucketWriter = (bits: number, first = 0, count = 2 ** bits) => {
  let bytes = Buffer.allocUnsafe(65_536);
  let at = 0;
  /** Where each bucket starts. */
  const starts: number[] = [];
  let header = -1;
  let term = 0;
  let previous = 0;
  const endList = (): void => {
    if (header >= 0) bytes.writeUInt32LE(at - header - headerBytes, header + 4);
  };
  return {
    /** A posting is `document * 256 + frequencies`. Those of one document are added up. */
    add(hash: number, posting: number): void {
      if (at + 2 * headerBytes > bytes.length) bytes = Buffer.concat([bytes], 2 * bytes.length);
      const document = posting >> 8;
      if (header < 0 || hash !== term) {
        endList();
        while (starts.length <= bucketOf(hash, bits) - first) starts.push(at);
        header = at;
        at = bytes.writeInt32LE(hash, at) + 4;
        term = hash;
        previous = 0;
      } else if (document === previous) {
        const both = bytes[at - 1] ?? 0;
        const all = Math.min(maxFrequency, (both >> 4) + ((posting >> 4) & 15));
        bytes[at - 1] = (all << 4) | Math.min(maxFrequency, (both & 15) + (posting & 15));
        return;
      }
      let gap = document - previous;
      previous = document;
      for (; gap > 127; gap >>= 7) bytes[at++] = (gap & 127) | 128;
      bytes[at++] = gap;
      bytes[at++] = posting & 255;
    },
    /** The `count` buckets from `first` on, empty ones included. */
    finish(): Buffer[] {
      endList();
      return Array.from({ length: count }, (_, i) => bytes.subarray(starts[i] ?? at, starts[i + 1] ?? at));
    },
  };
};

const radixBits = 11;
const radixMask = 2 ** radixBits - 1;

/** One pass of a radix sort of pairs by their first number. It is stable, so each term's documents stay in their order. */
const sortByDigit = (from: Int32Array, to: Int32Array, length: number, shift: number): void => {
  const offsets = new Int32Array(radixMask + 2);
  for (let i = 0; i < length; i += 2) {
    const next = (((from[i] ?? 0) >>> shift) & radixMask) + 1;
    offsets[next] = (offsets[next] ?? 0) + 2;
  }
  for (let digit = 1; digit < offsets.length; digit += 1)
    offsets[digit] = (offsets[digit] ?? 0) + (offsets[digit - 1] ?? 0);
  for (let i = 0; i < length; i += 2) {
    const hash = from[i] ?? 0;
    const digit = (hash >>> shift) & radixMask;
    const at = offsets[digit] ?? 0;
    offsets[digit] = at + 2;
    to[at] = hash;
    to[at + 1] = from[i + 1] ?? 0;
  }
};

/** Collects the occurrences of terms as pairs of hash and posting. Typed arrays keep a batch from filling the heap. */
export const occurrenceList = () => {
  let pairs = new Int32Array(4_096);
  let length = 0;

  return {
    add(hash: number, posting: number): void {
      if (length === pairs.length) {
        const old = pairs;
        pairs = new Int32Array(2 * length);
        pairs.set(old);
      }
      pairs[length++] = hash;
      pairs[length++] = posting;
    },
    /** `bits`: by default as many as suit the size. */
    encode(bits = bitsFor(length)): Buffer[] {
      const sorted = new Int32Array(length);
      sortByDigit(pairs, sorted, length, 0);
      sortByDigit(sorted, pairs, length, radixBits);
      sortByDigit(pairs, sorted, length, 2 * radixBits);
      const writer = bucketWriter(bits);
      for (let i = 0; i < length; i += 2) writer.add(sorted[i] ?? 0, sorted[i + 1] ?? 0);
      return writer.finish();
    },
  };
};

export const bytesIn = (buckets: readonly Buffer[]): number =>
  buckets.reduce((sum, { length }) => sum + length, 0);

/** Calls `visit` with each term's hash and the offsets of its postings. */
export const forEachList = (
  bucket: Buffer,
  visit: (hash: number, from: number, to: number) => void,
): void => {
  for (let at = 0; at < bucket.length;) {
    const to = at + headerBytes + bucket.readUInt32LE(at + 4);
    visit(bucket.readInt32LE(at), at + headerBytes, to);
    at = to;
  }
};

/** As `forEachList` over several inputs, in the order of unsigned hashes, and for one hash in the order of the inputs. */
export const forEachMergedList = <Input extends { lists: Buffer }>(
  inputs: readonly Input[],
  visit: (input: Input, hash: number, from: number, to: number) => void,
): void => {
  const hashAt = ({ lists }: Input, at: number): number =>
    at < lists.length ? lists.readUInt32LE(at) : Infinity;
  const cursors = inputs.map((input) => ({ input, at: 0, hash: hashAt(input, 0) }));
  for (;;) {
    let lowest = Infinity;
    for (const { hash } of cursors) lowest = Math.min(lowest, hash);
    if (lowest === Infinity) return;
    for (const cursor of cursors) {
      if (cursor.hash !== lowest) continue;
      const { input, at } = cursor;
      cursor.at = at + headerBytes + input.lists.readUInt32LE(at + 4);
      cursor.hash = hashAt(input, cursor.at);
      visit(input, lowest | 0, at + headerBytes, cursor.at);
    }
  }
};

/** Writes the postings between two offsets to `into`, which needs room for `(to - from) / 2`, and returns their count. */
export const decodeList = (bucket: Buffer, from: number, to: number, into: Int32Array): number => {
  let count = 0;
  for (let at = from, document = 0; at < to;) {
    let byte = bucket[at++] ?? 0;
    document += byte & 127;
    for (let shift = 7; byte > 127; shift += 7) {
      byte = bucket[at++] ?? 0;
      document += (byte & 127) << shift;
    }
    into[count++] = (document << 8) | (bucket[at++] ?? 0);
  }
  return count;
};

/** As `decodeList`, for one term; 0 if the bucket does not have it. */
export const decodeTerm = (bucket: Buffer, hash: number, into: Int32Array): number => {
  let count = 0;
  forEachList(bucket, (found, from, to) => {
    if (found === hash) count = decodeList(bucket, from, to, into);
  });
  return count;
};
