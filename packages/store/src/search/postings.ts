/**
 * The binary form of posting lists. A bucket is a sequence of terms, each a 32-bit hash, a 32-bit byte count and its
 * postings. A posting is the varint gap to the previous document, and a byte with two 4-bit term frequencies: in all
 * text, and in the text that customers may read.
 */

/** Posting lists by term hash. A posting is `document * 256 + frequencies`; documents ascend. */
export type Postings = Map<number, number[]>;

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

/** Aims at rows of 2 to 4 kB. */
export const bitsFor = (bytes: number): number => Math.max(0, Math.ceil(Math.log2(bytes / 4_096)));

export const addPosting = (postings: Postings, hash: number, posting: number): void => {
  const list = postings.get(hash);
  if (list) list.push(posting);
  else postings.set(hash, [posting]);
};

export const estimateBytes = (postings: Postings): number => {
  let bytes = 0;
  for (const list of postings.values()) bytes += headerBytes + 2 * list.length;
  return bytes;
};

const encodeBucket = (terms: [number, number[]][]): Buffer => {
  const bytes = Buffer.allocUnsafe(terms.reduce((sum, [, list]) => sum + headerBytes + 4 * list.length, 0));
  let at = 0;
  for (const [hash, list] of terms) {
    const start = at;
    at += headerBytes;
    let previous = 0;
    for (const posting of list) {
      let gap = (posting >> 8) - previous;
      previous = posting >> 8;
      for (; gap > 127; gap >>= 7) bytes[at++] = (gap & 127) | 128;
      bytes[at++] = gap;
      bytes[at++] = posting & 255;
    }
    bytes.writeInt32LE(hash, start);
    bytes.writeUInt32LE(at - start - headerBytes, start + 4);
  }
  return bytes.subarray(0, at);
};

/** The `count` buckets from `first` on, empty ones included. */
export const encodeBuckets = (postings: Postings, bits: number, first = 0, count = 2 ** bits): Buffer[] => {
  const buckets = Array.from({ length: count }, (): [number, number[]][] => []);
  for (const term of postings) buckets[bucketOf(term[0], bits) - first]?.push(term);
  return buckets.map(encodeBucket);
};

/** Calls `visit` with each term's hash and the offsets of its postings. */
export const forEachList = (
  bucket: Buffer,
  visit: (hash: number, from: number, to: number) => void,
): void => {
  for (let at = 0; at < bucket.length; ) {
    const to = at + headerBytes + bucket.readUInt32LE(at + 4);
    visit(bucket.readInt32LE(at), at + headerBytes, to);
    at = to;
  }
};

/** Writes the postings between two offsets to `into`, which needs room for `(to - from) / 2`, and returns their count. */
export const decodeList = (bucket: Buffer, from: number, to: number, into: Int32Array): number => {
  let count = 0;
  for (let at = from, document = 0; at < to; ) {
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
