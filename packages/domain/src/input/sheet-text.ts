/** A sheet that a spreadsheet has saved as text: in the encoding, with the separator and the line ends of its country and system. */
import { TextDecoder } from 'node:util';
import { CsvError, parse } from 'csv-parse/sync';
import { fileText } from './file-text.ts';
import { toldSeparator } from './told-separator.ts';

/** `line`: on which the row begins. */
export type SheetRow = { line: number; cells: string[] };
export type SheetRows = { rows: SheetRow[] } | { fault: { line: number; message: string } };

/** A Chinese Excel saves sheets in its own encoding; undefined where the bytes are none of that either. */
export const sheetText = (bytes: Uint8Array): string | undefined => {
  const text = fileText(bytes);
  if (text !== undefined) return text;
  try {
    return new TextDecoder('gb18030', { fatal: true }).decode(bytes);
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
};

const separators = [',', ';', '\t'];

/** The one that parts the headings. */
const separatorOf = (text: string): string => {
  const unquoted = text.slice(0, 10_000).replaceAll(/"(?:[^"]|"")*"/g, '');
  const [headings = ''] = unquoted.trimStart().split(/[\r\n]/, 1);
  const parts = (separator: string): number => headings.split(separator).length;
  return separators.reduce((best, one) => (parts(one) > parts(best) ? one : best));
};

const lineEnd = /\r\n|\r|\n/g;
const linesIn = (text: string): number => text.match(lineEnd)?.length ?? 0;

/** Columns at the right end in which nothing stands. */
const withoutEmptyColumns = (rows: SheetRow[]): SheetRow[] => {
  const width = Math.max(0, ...rows.map(({ cells }) => cells.findLastIndex((cell) => cell !== '') + 1));
  return rows.map(({ line, cells }) => ({ line, cells: cells.slice(0, width) }));
};

/** Cells are trimmed; rows in which nothing stands are none. */
export const readSheetText = (text: string): SheetRows => {
  const [first = ''] = text.split(/[\r\n]/, 1);
  const separator = toldSeparator(first);
  // Its line end stays: the line counts all the same.
  const body = separator === undefined ? text : text.slice(first.length);
  const rows: SheetRow[] = [];
  let read = 0;
  try {
    parse(body, {
      delimiter: separator ?? separatorOf(body),
      recordDelimiter: ['\r\n', '\n', '\r'],
      relaxColumnCount: true,
      relaxQuotes: true,
      trim: true,
      onRecord: (cells: string[], { lines }) => {
        read = lines;
        const line = lines - cells.reduce((sum, cell) => sum + linesIn(cell), 0);
        if (cells.some((cell) => cell !== '')) rows.push({ line, cells });
        return null;
      },
    });
    return { rows: withoutEmptyColumns(rows) };
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    if (error.code === 'CSV_QUOTE_NOT_CLOSED')
      return { fault: { line: read + 1, message: 'a quote begins here and never ends' } };
    return {
      fault: {
        line: read + 1,
        message: 'something stands behind a closing quote: double the quotes within a cell',
      },
    };
  }
};
