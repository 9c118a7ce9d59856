/** Streams the rows of a CSV or Excel file that is too large for `readTable`. A row that cannot be read fails alone. */

import { open, readFile, stat } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { type Message, msg } from '@perennial/messages/message';
import { cellReference, cellText } from '../cell-text.ts';
import { declaredSeparator, refuseMarkup, separatorCandidates } from '../csv.ts';
import { decodeText } from '../decode.ts';
import { doubtMessage } from '../doubts.ts';
import { TableError } from '../error.ts';
import { headerSearchRows, someOf } from '../grid.ts';
import { readCell } from '../read-cell.ts';
import { isFootnote, isTotalRow } from '../summary-rows.ts';
import { uploadLimits } from '../workbook/archive.ts';
import { isCompoundFile, isZip, openWorkbook } from '../workbook/open.ts';
import type { SheetRow } from '../workbook/sheet.ts';
import { csvSplitter } from './csv-records.ts';
import { openTextFile } from './text-file.ts';

/** Cells are trimmed, and Excel's dates are `YYYY-MM-DD HH:MM:SS`. `progress` goes from 0 to 1, or stays 0 if unknown. */
export type FileRow = {
  line: number;
  progress: number;
  cells: string[];
  /** The cells for a column of dates, where they differ: a serial number depends on the workbook's date system. */
  dates?: string[];
  fault?: Message;
};

export type TableFile = {
  header: { line: number; headings: string[] };
  /** Set if the workbook has several sheets. */
  sheet: string | undefined;
  /** What was not read, such as other sheets. */
  notes: Message[];
  /** The rows below the header. May be called again. `skip` gets the lines of totals, footnotes and repeated headers. */
  rows: (skip?: (line: number) => void) => AsyncGenerator<FileRow>;
};

export type TableFileOptions = {
  /** How many of the headings are known. The row with the highest score is the header. */
  score: (headings: string[]) => number;
  encoding?: string | undefined;
  sheet?: string | undefined;
};

type Source = {
  rows: () => AsyncGenerator<FileRow>;
  notes: Message[];
  isCsv: boolean;
  sheet?: string | undefined;
};

const workbookLimits = { ...uploadLimits, totalBytes: 2_000_000_000 };

/** A path, or the bytes of an upload. */
export type TableSource = string | Uint8Array;

/** Other requests run between two pieces. */
const pieceLength = 65_536;

const uploadedText = (bytes: Uint8Array, encoding: string | undefined) => {
  const text = decodeText(bytes, encoding);
  return {
    damaged: false,
    encoding: '',
    async *pieces() {
      for (let at = 0; at < text.length; at += pieceLength) {
        const end = Math.min(at + pieceLength, text.length);
        yield { text: text.slice(at, end), bytes: (bytes.length * end) / text.length };
        await setImmediate();
      }
    },
  };
};

const csvSources = async (input: TableSource, encoding: string | undefined): Promise<Source[]> => {
  const file =
    typeof input === 'string' ? await openTextFile(input, encoding) : uploadedText(input, encoding);
  const size = typeof input === 'string' ? (await stat(input)).size : input.length;
  const head = file.pieces();
  const start = (await head.next()).value?.text ?? '';
  await head.return(undefined);
  refuseMarkup(start);
  const declared = declaredSeparator(/^[^\r\n]*/.exec(start)?.[0] ?? '');
  async function* rows(separators: readonly string[]): AsyncGenerator<FileRow> {
    const split = csvSplitter(separators);
    const rowsIn = (text: string, bytes: number, isLast: boolean): FileRow[] =>
      split(text, isLast).flatMap(({ line, cells }): FileRow[] => {
        const row = { line, progress: bytes / size, cells: cells?.map((cell) => cellText(cell)) ?? [] };
        if (declared !== undefined && line === 1) return [];
        if (!cells) return [{ ...row, fault: msg('table.unbalancedQuotes') }];
        const isDamaged = file.damaged && cells.some((cell) => cell.includes('\uFFFD'));
        return [isDamaged ? { ...row, fault: msg('table.damagedRow', { encoding: file.encoding }) } : row];
      });
    for await (const { text, bytes } of file.pieces()) yield* rowsIn(text, bytes, false);
    yield* rowsIn('', size, true);
  }
  return (declared === undefined ? separatorCandidates : [[declared]]).map((separators) => ({
    rows: () => rows(separators),
    notes: [],
    isCsv: true,
  }));
};

/** A row that is struck through as a whole is a fault: only its author knows whether it still counts. */
const readRow = (line: number, cells: SheetRow['cells']): Pick<FileRow, 'cells' | 'dates' | 'fault'> => {
  const seen = Array.from(cells, (cell) => readCell(cell, cell?.kind === 'date' ? 'date' : 'displayed'));
  const filled = seen.flatMap(({ text, doubt }, i) =>
    text === '' ? [] : { place: cellReference(i, line), line, cell: cells[i], doubt },
  );
  const unread = filled.filter(({ doubt }) => doubt === 'font');
  const isStruck = filled.length > 0 && filled.every(({ cell }) => cell?.isStruck);
  return {
    cells: seen.map(({ text }) => text),
    ...(cells.some((cell) => cell?.since1904) && {
      dates: Array.from(cells, (cell) => readCell(cell, 'date').text),
    }),
    ...(unread.length > 0 && { fault: doubtMessage('font', unread) }),
    ...(isStruck && { fault: doubtMessage('struck', filled.slice(0, 1)) }),
  };
};

const sheetSources = async (input: TableSource, wanted: string | undefined): Promise<Source[]> => {
  const sheets =
    typeof input === 'string'
      ? await openWorkbook(await readFile(input), workbookLimits)
      : await openWorkbook(input);
  const names = someOf(sheets.map(({ name }) => `"${name}"`));
  const chosen = sheets.filter(({ name, hidden }) =>
    wanted === undefined ? !hidden : name.toLowerCase() === wanted.toLowerCase(),
  );
  if (chosen.length === 0)
    throw new TableError(
      'sheet',
      wanted === undefined
        ? msg('table.noVisibleSheet', { names })
        : msg('table.noSuchSheet', { wanted, names }),
    );
  return chosen.map((sheet) => ({
    isCsv: false,
    sheet: sheets.length > 1 ? sheet.name : undefined,
    notes: chosen.filter((other) => other !== sheet).map(({ name }) => msg('table.otherSheet', { name })),
    async *rows() {
      const layout = { hiddenColumns: new Set<number>(), merged: [], lastRow: 0 };
      for await (const batch of sheet.rows(layout))
        for (const { number, cells } of batch) {
          const row = {
            line: number,
            progress: number > layout.lastRow ? 0 : number / layout.lastRow,
            ...readRow(number, cells),
          };
          if (row.cells.some((cell) => cell !== '')) yield row;
        }
    },
  }));
};

const isWorkbook = async (input: TableSource): Promise<boolean> => {
  if (typeof input !== 'string') return isZip(input) || isCompoundFile(input);
  const handle = await open(input);
  const { buffer } = await handle.read(Buffer.alloc(8), 0, 8, 0).finally(() => handle.close());
  return isZip(buffer) || isCompoundFile(buffer);
};

/** A separator inside an unquoted cell, or a cut-off line, moves values into the wrong columns. */
const shapeFault = (cells: string[], width: number, isCsv: boolean): Message | undefined => {
  const filled = cells.findLastIndex((cell) => cell !== '') + 1;
  return isCsv && (filled > width || cells.length < width)
    ? msg('table.cellCount', { found: cells.length, expected: width })
    : undefined;
};

/** Of several sheets or possible separators, takes the one with the best header. @throws TableError */
export const openTableFile = async (
  input: TableSource,
  { score, encoding, sheet }: TableFileOptions,
): Promise<TableFile> => {
  let best: { source: Source; header: FileRow; score: number; above: number[] } | undefined;
  for (const source of (await isWorkbook(input))
    ? await sheetSources(input, sheet)
    : await csvSources(input, encoding)) {
    const above: number[] = [];
    for await (const header of source.rows()) {
      const found = score(header.cells);
      if (!best || found > best.score) best = { source, header, score: found, above: [...above] };
      if (above.push(header.line) === headerSearchRows) break;
    }
  }
  if (!best) throw new TableError('empty', msg('table.empty'));
  const { source, header, above } = best;
  if (header.fault) throw new TableError('csv', header.fault, header.line);
  const headings = header.cells.slice(0, header.cells.findLastIndex((cell) => cell !== '') + 1);
  const title =
    above.length === 0 ? [] : [msg('table.ignoredTitle', { count: above.length, lines: someOf(above) })];
  return {
    header: { line: header.line, headings },
    sheet: source.sheet,
    notes: [...title, ...source.notes],
    async *rows(skip) {
      for await (const row of source.rows()) {
        const { line, cells } = row;
        if (line <= header.line) continue;
        const isExtra =
          !row.fault &&
          (isTotalRow(cells) || isFootnote(cells) || headings.every((heading, i) => heading === cells[i]));
        const fault = row.fault ?? shapeFault(cells, headings.length, source.isCsv);
        if (isExtra) skip?.(line);
        else yield fault ? { ...row, fault } : row;
      }
    },
  };
};
