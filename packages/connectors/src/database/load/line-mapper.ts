/**
 * Fast path for rows in COPY text format: copies unchanged fields as bytes and decodes only those that a rule
 * or conversion needs. Its outcomes equal those of `mapper.map`.
 */
import type {
  ColumnSource,
  Field,
  RowMapper,
  RowOutcome,
} from '@perennial/domain/delivery/migration/row/rules';
import { cleanField } from '../postgres/copy-text/decode.ts';
import type { Lines } from '../postgres/copy-text/row-reader.ts';
import type { LineSink } from './line-sink.ts';

const tab = 9;

/** Source fields [from, to) that are adjacent in both tables. */
type Piece = {
  from: number;
  to: number;
  /** Index of the target column if its value may change, else -1. `from` is -1 if it has no source field. */
  asked: number;
  untouched: ColumnSource['untouched'];
  needs: readonly number[];
  /** Results for one-byte values, such as flags, by that byte. Only if the column depends on nothing else. */
  cache: (string | null | undefined)[] | undefined;
  /** The current row's result, if it is in the cache. */
  cached: string | null | undefined;
};

const piecesOf = (columns: readonly ColumnSource[]): Piece[] => {
  const pieces: Piece[] = [];
  for (const [column, { from = -1, untouched, needs }] of columns.entries()) {
    const last = pieces.at(-1);
    const asked = untouched === true ? -1 : column;
    const cache = from !== -1 && needs.every((field) => field === from) ? new Array(256) : undefined;
    if (asked === -1 && last?.asked === -1 && last.to === from) last.to += 1;
    else pieces.push({ from, to: from + 1, asked, untouched, needs, cache, cached: undefined });
  }
  return pieces;
};

export class LineMapper {
  readonly #map: RowMapper['map'];
  readonly #whole: readonly number[] | undefined;
  readonly #pieces: readonly Piece[];
  readonly #sink: LineSink;
  /** Start offsets of the needed fields; the last entry is the end of the line. */
  readonly #starts: Uint32Array;
  readonly #known: number;
  /** By target column, 1 where it has to be mapped. */
  readonly #only: Uint8Array;
  readonly #row: Field[];
  #lines: Lines = { bytes: Buffer.alloc(0), ends: [] };
  /** The block as latin1 text. Slicing it is much cheaper than decoding each field. */
  #text = '';

  /** Rows come with `fields` columns, the mapper's first. What is written goes to `sink`. */
  constructor(
    { map }: RowMapper,
    { columns, whole }: NonNullable<RowMapper['parts']>,
    fields: number,
    sink: LineSink,
  ) {
    this.#map = map;
    this.#whole = whole;
    this.#pieces = piecesOf(columns);
    this.#sink = sink;
    const bounds = [
      ...this.#pieces.flatMap(({ from, to }) => [from, to]),
      ...[...columns.map(({ needs }) => needs), whole ?? []].flat().map((field) => field + 1),
    ];
    this.#known = Math.max(0, ...bounds.filter((bound) => bound < fields));
    this.#starts = new Uint32Array(fields + 1);
    this.#only = new Uint8Array(columns.length);
    this.#row = new Array<Field>(fields).fill(null);
  }

  begin(lines: Lines): void {
    this.#lines = lines;
    this.#text = '';
  }

  /** Returns undefined if the row was written without calling the mapper. */
  map(index: number, row: number): RowOutcome | undefined {
    this.#findFields(index);
    const outcome = this.#ask() ? this.#map(this.#row, this.#only) : undefined;
    if (outcome !== undefined && outcome.kind !== 'written') return outcome;
    const { line } = this.#sink;
    const { bytes } = this.#lines;
    const pieces = this.#pieces;
    for (let i = 0; i < pieces.length; i++) {
      const piece = pieces[i];
      if (piece === undefined) break;
      const { from, to, asked } = piece;
      let text = piece.cached;
      if (outcome !== undefined && asked !== -1 && this.#only[asked] === 1) {
        text = outcome.row[asked] ?? null;
        const byte = this.#onlyByteOf(piece);
        if (piece.cache && byte !== undefined && outcome.notices.length === 0) piece.cache[byte] = text;
        // Most values come out as they went in.
        if (from !== -1 && text === this.#row[from]) text = undefined;
      }
      if (text === undefined) line.fields(bytes, this.#starts[from] ?? 0, this.#starts[to] ?? 0);
      else line.text(text);
    }
    this.#sink.end(row);
    return outcome;
  }

  #onlyByteOf({ from, to, cache }: Piece): number | undefined {
    if (cache === undefined) return undefined;
    const start = this.#starts[from] ?? 0;
    return this.#starts[to] === start + 2 ? this.#lines.bytes[start] : undefined;
  }

  #findFields(index: number): void {
    const { bytes, ends } = this.#lines;
    const starts = this.#starts;
    const known = this.#known;
    const end = ends[index] ?? 0;
    let at = ends[index - 1] ?? 0;
    let found = 0;
    starts[0] = at;
    for (; found < known && at < end; at++) if (bytes[at] === tab) starts[++found] = at + 1;
    if (found < known) throw new Error(`a row came with ${found + 1} fields instead of ${starts.length - 1}`);
    starts[starts.length - 1] = end;
  }

  /** Marks and decodes the fields that need mapping. Returns false if there are none. */
  #ask(): boolean {
    const { bytes } = this.#lines;
    const pieces = this.#pieces;
    const starts = this.#starts;
    const whole = this.#whole;
    let any = whole !== undefined;
    for (let i = 0; i < pieces.length; i++) {
      const piece = pieces[i];
      if (piece === undefined || piece.asked === -1) continue;
      const { untouched, from, to, asked, needs } = piece;
      const byte = this.#onlyByteOf(piece);
      piece.cached = byte === undefined ? undefined : piece.cache?.[byte];
      const passes =
        piece.cached !== undefined ||
        (typeof untouched === 'function' && untouched(bytes, starts[from] ?? 0, (starts[to] ?? 0) - 1));
      this.#only[asked] = passes ? 0 : 1;
      if (passes) continue;
      any = true;
      this.#decode(needs);
    }
    if (whole !== undefined) this.#decode(whole);
    return any;
  }

  #decode(fields: readonly number[]): void {
    const { bytes } = this.#lines;
    if (this.#text === '') this.#text = bytes.toString('latin1');
    for (const field of fields)
      this.#row[field] = cleanField(
        this.#text,
        bytes,
        this.#starts[field] ?? 0,
        (this.#starts[field + 1] ?? 0) - 1,
      );
  }
}
