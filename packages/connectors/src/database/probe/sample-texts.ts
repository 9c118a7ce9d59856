/** In which encodings a source's texts can be read, told by a look at the first rows of its tables. */
import type { TextSample } from '@perennial/domain/migration/check/rules';
import type { Encoding } from '@perennial/domain/migration/plan/rules';
import type { Field } from '@perennial/domain/migration/row/rules';
import type { RowBatch, SourcePort } from '../ports.ts';
import { decoderOf, type StrictDecoder } from '../text-decoder.ts';
import { encoderOf } from '../text-encoder.ts';

/** Of each table, and of each of its columns. */
const enough = { rows: 5_000, texts: 300 };
const patienceMs = 10_000;

type Tally = TextSample & { seen: Set<string> };

const isReadable = (decoder: StrictDecoder, bytes: Uint8Array): boolean => {
  try {
    decoder.decode(bytes);
    return true;
  } catch {
    // That it throws is the answer.
    return false;
  }
};

/** Undefined: of ASCII alone, which is the same in every encoding. */
const beyondAscii = (field: Field | undefined): string | undefined => {
  if (field === null || field === undefined) return undefined;
  if (typeof field !== 'string') return Buffer.from(field.bytes).toString('latin1');
  return /[\u0080-\uffff]/.test(field) ? field : undefined;
};

const decoders = { 'utf-8': decoderOf('utf-8'), 'gb18030': decoderOf('gb18030') };

const toLatin1 = encoderOf('latin1');

/**
 * Latin1 reads whatever there is. But its letters beyond ASCII stand alone among others, where those of Chinese stand in
 * pairs of such bytes, and hardly ever make up a character of UTF-8.
 */
const isOtherThanLatin1 = (text: string): Record<keyof typeof decoders, boolean> => {
  const bytes = toLatin1(text);
  const runs =
    Buffer.from(bytes)
      .toString('latin1')
      .match(/[\x80-\xff]+/g) ?? [];
  return {
    'utf-8': isReadable(decoders['utf-8'], bytes),
    // A pair alone may be two letters, as in "Größe".
    'gb18030':
      runs.every((run) => run.length % 2 === 0) &&
      runs.some((run) => run.length >= 4) &&
      isReadable(decoders.gb18030, bytes),
  };
};

/** By the row's own bytes: what was decoded wrongly cannot always be turned back into them. */
const readAs = (bytes: Uint8Array): Record<keyof typeof decoders, boolean> => ({
  'utf-8': isReadable(decoders['utf-8'], bytes),
  'gb18030': isReadable(decoders.gb18030, bytes),
});

/** The same text twice proves no more than once. */
const countRow = (
  tallies: readonly Tally[],
  batch: RowBatch,
  index: number,
  encoding: Encoding | undefined,
): void => {
  const row = batch.row(index);
  for (const [i, tally] of tallies.entries()) {
    const text = beyondAscii(row[i]);
    if (text === undefined || tally.texts === enough.texts || tally.seen.has(text)) continue;
    tally.seen.add(text);
    tally.texts += 1;
    const isLatin1 = encoding === 'latin1' && typeof row[i] === 'string';
    const as = isLatin1 ? isOtherThanLatin1(text) : readAs(batch.raw(index));
    if (typeof row[i] !== 'string' || (isLatin1 && (as['utf-8'] || as.gb18030))) tally.unread += 1;
    if (as['utf-8']) tally.readAs['utf-8'] += 1;
    if (as.gb18030) tally.readAs.gb18030 += 1;
  }
};

const countTable = async (
  source: SourcePort,
  table: string,
  tallies: readonly Tally[],
  { signal, encoding }: { signal: AbortSignal; encoding: Encoding | undefined },
): Promise<void> => {
  const spec = { table, columns: tallies.map(({ column }) => column), key: [] };
  const last = await source.upperBound(spec);
  if (last === undefined) return;
  const upTo = (await source.cut(spec, undefined, last, enough.rows)) ?? last;
  let left = enough.rows;
  for await (const batch of source.read(spec, { upTo }, signal))
    for (let i = 0; i < batch.length; i++) {
      if (left === 0) return;
      left -= 1;
      if (batch.fault?.(i) === undefined) countRow(tallies, batch, i, encoding);
    }
};

/**
 * `wanted`: text columns by table; `encoding`: the one they are read in. Never reads a whole table of any size, and ends after a while: tables that were not
 * reached by then are left out.
 */
export const sampleTexts = async (
  source: SourcePort,
  wanted: ReadonlyMap<string, readonly string[]>,
  { encoding, withinMs = patienceMs }: { encoding?: Encoding; withinMs?: number } = {},
): Promise<TextSample[]> => {
  const signal = AbortSignal.timeout(withinMs);
  const samples: TextSample[] = [];
  for (const [table, columns] of wanted) {
    const tallies = columns.map(
      (column): Tally => ({
        ...{ table, column, texts: 0, unread: 0 },
        ...{ readAs: { 'utf-8': 0, 'gb18030': 0 }, seen: new Set() },
      }),
    );
    try {
      await countTable(source, table, tallies, { signal, encoding });
    } catch (error) {
      if (!signal.aborted) throw error;
    }
    samples.push(...tallies.filter(({ texts }) => texts > 0).map(({ seen: _, ...sample }) => sample));
    if (signal.aborted) break;
  }
  return samples;
};
