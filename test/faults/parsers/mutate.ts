/** Damages a sample file, as a broken download, another program or a person's edit would. */
import { drawer } from '@perennial/testkit/sample';
import * as fc from 'fast-check';
import { unzipSync, zipSync } from 'fflate';

const maxBytes = 200_000;

const extremes = [
  '0',
  '-1',
  '1e309',
  '4294967296',
  '2147483647',
  '1048577',
  '99999999999999999999',
  '0.0000001',
  '',
];
const punctuation = [...'"\'`,()<>\\ \n\t\0'];
const sequences = ['\r\n', '--', '/*', '*/', '$$', '&#x110000;', '=?gbk?B?', '?=', '=\r\n', '__proto__'];
const byteMarks = ['\xff\xfe', '\xef\xbb\xbf', '\xf0\x9f', '\xff\xff\xff\x7f'];
const fragments = [...punctuation, ...sequences, ...byteMarks];

type Edit = (text: string, at: number, length: number, choice: number) => string;

const pick = (items: readonly string[], choice: number): string => items[choice % items.length];

const replaced = (text: string, at: number, length: number, by: string): string =>
  text.slice(0, at) + by + text.slice(at + length);

/** The first match after `at`. */
const replacedMatch = (text: string, at: number, pattern: RegExp, by: (match: string) => string): string =>
  text.slice(0, at) + text.slice(at).replace(pattern, by);

const many = (piece: string): string => piece.repeat(maxBytes / 2 / Math.max(1, piece.length));

/** They work on Latin-1, in which each byte is one character. */
const edits: Edit[] = [
  (text, at, _, choice) => replaced(text, at, 1, String.fromCharCode(choice % 256)),
  (text, at, length) => replaced(text, at, length, ''),
  (text, at) => text.slice(0, at),
  (text, at, _, choice) => replaced(text, at, 0, pick(fragments, choice)),
  (text, at, length, choice) => replaced(text, at, 0, text.slice(choice % text.length).slice(0, 4 * length)),
  (text, at, _, choice) => replacedMatch(text, at, /\d+/, () => pick(extremes, choice)),
  (text, at, _, choice) =>
    replacedMatch(text, at, /"[^"]*"/, () => `"${pick([...extremes, 'ZZZZ9', 'constructor'], choice)}"`),
  (text, at) => replacedMatch(text, at, /\n[^\n]*(?=\n)/, () => ''),
  // Long repetitions find work that grows faster than the input.
  (text, at, length) => replaced(text, at, 0, many(text.slice(at, at + length))),
  (text, at, _, choice) => replaced(text, at, 0, many(pick(fragments, choice))),
];

const number = fc.noBias(fc.nat());

const mutation = fc.record({
  sample: number,
  part: number,
  /** Otherwise the edits apply to a part inside a ZIP file, because most damage to the archive only fails its checksum. */
  isOuter: fc.integer({ min: 0, max: 6 }).map((one) => one === 0),
  changes: fc.array(fc.tuple(fc.constantFrom(...edits), number, fc.integer({ min: 1, max: 40 }), number), {
    minLength: 1,
    maxLength: 3,
  }),
});

type Mutation = typeof mutation extends fc.Arbitrary<infer Value> ? Value : never;

const edited = (bytes: Uint8Array, { changes }: Mutation): Uint8Array => {
  const text = changes.reduce(
    (so, [edit, at, length, choice]) => edit(so, at % (so.length + 1), length, choice).slice(0, maxBytes),
    Buffer.from(bytes).toString('latin1'),
  );
  return Buffer.from(text, 'latin1');
};

/** The same samples and seed give the same file. */
export const mutated = (samples: readonly Uint8Array[], seed: number): Uint8Array => {
  const drawn = drawer(seed)(mutation);
  const sample = samples[drawn.sample % samples.length];
  if (drawn.isOuter || Buffer.from(sample).toString('latin1', 0, 2) !== 'PK') return edited(sample, drawn);
  const parts = unzipSync(sample);
  const name = pick(Object.keys(parts), drawn.part);
  return zipSync({ ...parts, [name]: edited(parts[name], drawn) }, { level: 1 });
};
