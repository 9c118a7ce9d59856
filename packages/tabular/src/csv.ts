/** Splits CSV text into rows, whichever separator and line ends the spreadsheet used. */

import { withZh } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { CsvError, type Options, parse } from 'csv-parse/sync';
import { TableError } from './error.ts';
import { type GridRow, type HeaderScore, headerSearchRows } from './grid.ts';

/** The separator that Excel's `sep=;` line declares; undefined for any other line. */
export const declaredSeparator = (line: string): string | undefined => /^sep=([^\w\s]|\t)$/i.exec(line)?.[1];

/** A file typed with a Chinese input method mixes both widths. */
export const separatorCandidates = [[','], [';'], ['\t'], ['|'], [',', '，'], [';', '；']];

const lineEnds = (text: string): number => text.match(/\r\n|\r|\n/g)?.length ?? 0;

/**
 * Rows may differ in length. The parser still creates an error for each that differs from the first, as all do below a
 * title, and recording those errors' stacks would take two thirds of its time.
 */
const parseRagged = (text: string, options: Options): string[][] => {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return parse(text, { ...options, recordDelimiter: ['\r\n', '\n', '\r'], relaxColumnCount: true });
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
};

/** Stops the parser. */
class Enough extends Error {}

const split = (text: string, delimiter: string[], limit: number): { rows: GridRow[]; error?: TableError } => {
  const rows: GridRow[] = [];
  let line = 1;
  try {
    parseRagged(text, {
      delimiter,
      relaxQuotes: true,
      trim: true,
      onRecord: (cells: string[]) => {
        if (cells.some((cell) => cell.trim() !== '')) rows.push({ line, cells });
        line += cells.reduce((sum, cell) => sum + lineEnds(cell), 1);
        if (rows.length >= limit) throw new Enough();
        return null;
      },
    });
    return { rows };
  } catch (error) {
    if (error instanceof Enough) return { rows };
    if (!(error instanceof CsvError)) throw error;
    const message =
      error.code === 'CSV_QUOTE_NOT_CLOSED'
        ? withZh(msg('table.openQuote'))
        : withZh(msg('table.textAfterQuote'));
    return { rows, error: new TableError('csv', message, line) };
  }
};

/** The separator that yields the most known headings. */
const detectSeparator = (text: string, score: HeaderScore): string[] => {
  const head = text.slice(0, 50_000);
  const scores = separatorCandidates.map((one) =>
    Math.max(0, ...split(head, one, headerSearchRows).rows.map(score)),
  );
  return separatorCandidates[scores.indexOf(Math.max(...scores))] ?? [','];
};

/**
 * Returns the first `limit` rows that are not empty.
 * @throws TableError `csv` for unbalanced quotes.
 */
export const csvRows = (text: string, score: HeaderScore, limit: number): GridRow[] => {
  const first = /^[^\r\n]*/.exec(text)?.[0] ?? '';
  const declared = declaredSeparator(first);
  // The declaration's line end stays, so that line numbers match the file.
  const body = declared === undefined ? text : text.slice(first.length);
  const { rows, error } = split(
    body,
    declared === undefined ? detectSeparator(body, score) : [declared],
    limit,
  );
  if (error) throw error;
  return rows;
};

/**
 * Every record with its spaces, empty ones included. Text that is not valid CSV comes from a program that does not
 * quote, so its quotation marks are data.
 */
export const verbatimRecords = (text: string, delimiter: string): string[][] => {
  const unquoted = (): string[][] => text.split(/\r\n|\r|\n/).map((line) => line.split(delimiter));
  if (!text.includes('"')) return unquoted();
  try {
    return parseRagged(`${text}\n`, { delimiter });
  } catch (error) {
    if (error instanceof CsvError) return unquoted();
    throw error;
  }
};
