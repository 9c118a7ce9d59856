/** Detects a text file's dialect, column names and data offset from its first lines. */

import { type FileHandle, open } from 'node:fs/promises';
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { declaredSeparator } from '@perennial/tabular/csv';
import { joinHeader, type NumberedRow } from '@perennial/tabular/report-header';
import { type Dialect, markOf, shapes } from '@perennial/tabular/stream/dialect';
import { readRecords } from '@perennial/tabular/stream/read-records';
import { RecordScanner } from '@perennial/tabular/stream/record-scanner';
import type { Description } from './description.ts';
import { columnNames } from './file-table.ts';
import { fieldReader } from './record-batch.ts';

export type TextFile = {
  path: string;
  /** With its dot, lower case. */
  extension: string;
  description: Description;
  /** The encoding set in the plan. */
  encoding: Encoding | undefined;
};

export type Head = {
  dialect: Dialect;
  columns: readonly string[];
  /** Byte at which the first row begins. */
  from: number;
};

const headBytes = async (handle: FileHandle, size: number): Promise<Buffer> => {
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(4), 0, Math.min(4, size), 0);
  return buffer.subarray(0, bytesRead);
};

const dialectOf = (file: TextFile, marked: Dialect['encoding'] | undefined): Dialect => {
  const shape = shapes[file.extension] ?? shapes['.csv'];
  if (shape === undefined) throw new Error(`${file.extension} is no text file`);
  const { dialect } = file.description;
  return {
    encoding: file.encoding ?? 'utf-8',
    ...shape,
    ...dialect,
    ...(marked ? { encoding: marked } : {}),
  };
};

/** `end`: byte offset after the line. */
type Line = { fields: Field[]; end: number; isFaulty: boolean };
type Part = { from: number; to: number; blank: boolean };

const firstLines = async (
  handle: FileHandle,
  dialect: Dialect,
  part: Part,
  count: number,
): Promise<Line[]> => {
  const lines: Line[] = [];
  if (count === 0) return lines;
  const read = fieldReader(dialect);
  const scanner = new RecordScanner(dialect);
  for await (const block of readRecords(handle, new RecordScanner(dialect), part)) {
    const { bytes, offset, starts, ends, faults } = block;
    for (const [i, start] of starts.entries()) {
      const end = ends[i] ?? 0;
      scanner.scan(bytes, start, end, true);
      const fieldAt = read(bytes, scanner);
      const fields = Array.from({ length: scanner.count }, (_, place) => fieldAt(place));
      lines.push({ fields, end: offset + end, isFaulty: faults.has(i) });
      if (lines.length === count) return lines;
    }
  }
  return lines;
};

const separators = [',', ';', '\t', '|'];

/**
 * Spreadsheets use a locale-dependent separator. If the default yields a single column, picks one that splits
 * the header and the first row into the same number of fields.
 */
const separatorOf = async (handle: FileHandle, dialect: Dialect, part: Part): Promise<string> => {
  const widthBy = async (separator: string): Promise<number> => {
    const [names, row = names] = await firstLines(handle, { ...dialect, separator }, part, 2);
    return names?.fields.length === row?.fields.length ? (names?.fields.length ?? 0) : 0;
  };
  const [names] = await firstLines(handle, dialect, part, 1);
  if (names === undefined || names.fields.length > 1) return dialect.separator;
  let widest = { separator: dialect.separator, width: 1 };
  for (const separator of separators) {
    const width = await widthBy(separator);
    if (width > widest.width) widest = { separator, width };
  }
  return widest.separator;
};

/** A separator that never matches. */
const never = '\x01';

/** Detects unspecified dialect options from the first line. Also returns the header's offset. */
const detectDialect = async (handle: FileHandle, file: TextFile, usual: Dialect, part: Part) => {
  const { separator, terminator } = file.description.dialect;
  const whole = async (dialect: Dialect): Promise<Line | undefined> =>
    (await firstLines(handle, { ...dialect, separator: never }, part, 1))[0];
  const first = await whole(usual);
  // What Excel calls "CSV (Macintosh)" has no line feeds.
  const isOld = terminator === undefined && String(first?.fields[0]).includes('\r');
  const dialect = isOld ? { ...usual, terminator: '\r' } : usual;
  if (separator !== undefined) return { dialect, from: part.from };
  const line = isOld ? await whole(dialect) : first;
  const declared = declaredSeparator(String(line?.fields[0]));
  if (line && declared) return { dialect: { ...dialect, separator: declared }, from: line.end };
  return {
    dialect: { ...dialect, separator: await separatorOf(handle, dialect, part) },
    from: part.from,
  };
};

const namesIn = ({ fields, isFaulty }: Line, { encoding }: Dialect): (string | null)[] => {
  if (isFaulty) throw new Error('its first line, which names the columns, has quotes that do not pair');
  return fields.map((name) => {
    if (name !== null && typeof name !== 'string')
      throw new Error(
        `its first line is not written in ${encoding}; name the encoding: source.encoding in the plan, --encoding for a draft`,
      );
    return name;
  });
};

/** For a headerless file: finds the separator that splits the first line into `count` fields. */
const dialectForWidth = async (
  count: number,
  { handle, file, usual, part }: { handle: FileHandle; file: TextFile; usual: Dialect; part: Part },
): Promise<Dialect> => {
  if (file.description.dialect.separator !== undefined) return usual;
  for (const separator of [usual.separator, ...separators]) {
    const [line] = await firstLines(handle, { ...usual, separator }, part, 1);
    if (line?.fields.length === count) return { ...usual, separator };
  }
  return usual;
};

export const headOf = async (file: TextFile): Promise<Head> => {
  await using handle = await open(file.path);
  const { size: to } = await handle.stat();
  const mark = markOf(await headBytes(handle, to));
  const usual = dialectOf(file, mark?.encoding);
  const { columns, header = columns === undefined, skip = 0, headerRows } = file.description;
  const start = mark?.length ?? 0;
  const above = await firstLines(handle, usual, { from: start, to, blank: true }, skip);
  const from = above.at(-1)?.end ?? start;
  if (!header) {
    if (columns === undefined)
      throw new Error('it has no header and no .columns file that names its columns');
    const part = { from, to, blank: true };
    return { dialect: await dialectForWidth(columns.length, { handle, file, usual, part }), columns, from };
  }
  const { dialect, from: named } = await detectDialect(handle, file, usual, { from, to, blank: false });
  const [first, ...rows] = await firstLines(handle, dialect, { from: named, to, blank: false }, 10);
  if (first === undefined)
    throw new Error('it is empty: take it out of the folder, or name its columns in a .columns file');
  const names = namesIn(first, dialect);
  if (headerRows !== undefined) {
    const more = rows.slice(0, headerRows - 1);
    const joined = joinHeader([names, ...more.map((line) => namesIn(line, dialect))]);
    return { dialect, columns: columns ?? columnNames(joined, []), from: (more.at(-1) ?? first).end };
  }
  const below = rows.map(({ fields }) => fields);
  return { dialect, columns: columns ?? columnNames(names, below), from: first.end };
};

/** The first lines, in which to look for the header. A title says nothing about the separator, so most lines decide. */
export const topLines = async (file: TextFile, count: number): Promise<NumberedRow[]> => {
  await using handle = await open(file.path);
  const { size: to } = await handle.stat();
  const mark = markOf(await headBytes(handle, to));
  const part = { from: mark?.length ?? 0, to, blank: true };
  const { dialect, from } = await detectDialect(handle, file, dialectOf(file, mark?.encoding), part);
  if (from !== part.from) return [];
  const medianWidth = (lines: readonly Line[]): number => {
    const widths = lines.filter(({ fields }) => fields.some(Boolean)).map(({ fields }) => fields.length);
    return widths.sort((a, b) => a - b)[Math.floor(widths.length / 2)] ?? 0;
  };
  let best = await firstLines(handle, dialect, part, count);
  if (file.description.dialect.separator === undefined && best[0]?.fields.length === 1)
    for (const separator of separators) {
      const lines = await firstLines(handle, { ...dialect, separator }, part, count);
      if (medianWidth(lines) > medianWidth(best)) best = lines;
    }
  return best
    .map(({ fields }, i) => ({
      number: i + 1,
      cells: fields.map((field) => (field === null ? null : String(field))),
    }))
    .filter(({ cells }) => cells.length > 1 || cells[0]?.trim());
};
