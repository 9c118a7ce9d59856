/** Splits CSV text into rows, whichever separator and line ends the spreadsheet used. */

import { finished } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';
import { msg } from '@perennial/messages/message';
import { CsvError, Parser } from 'csv-parse';
import { parse } from 'csv-parse/sync';
import { TableError } from './error.ts';
import { type GridRow, type HeaderScore, headerSearchRows } from './grid.ts';

/** The separator that Excel's `sep=;` line declares; undefined for any other line. */
export const declaredSeparator = (line: string): string | undefined => /^sep=([^\w\s]|\t)$/i.exec(line)?.[1];

/** A file typed with a Chinese input method mixes both widths. */
export const separatorCandidates = [[','], [';'], ['\t'], ['|'], [',', '，'], [';', '；']];

const lineEnds = (text: string): number => text.match(/\r\n|\r|\n/g)?.length ?? 0;

const ragged = { recordDelimiter: ['\r\n', '\n', '\r'], relaxColumnCount: true };

/**
 * Rows may differ in length. The parser still creates an error for each that differs from the first, as all do below a
 * title, and recording those errors' stacks would take two thirds of its time.
 */
const withoutStacks = <T>(run: () => T): T => {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return run();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
};

/** Other requests run between two pieces of this size. */
const pieceBytes = 32_768;

type Split = { rows: GridRow[]; error?: TableError };

const split = async (text: string, delimiter: string[], limit: number): Promise<Split> => {
  const rows: GridRow[] = [];
  let line = 1;
  const parser = new Parser({
    ...ragged,
    delimiter,
    relaxQuotes: true,
    trim: true,
    onRecord: (all: string[]) => {
      const cells = all.slice(0, all.findLastIndex((cell) => cell.trim() !== '') + 1);
      if (cells.length > 0 && rows.length < limit) rows.push({ line, cells, width: all.length });
      line += all.reduce((sum, cell) => sum + lineEnds(cell), 1);
      return null;
    },
  });
  const failure = finished(parser.resume()).catch((error: unknown) => error);
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length && rows.length < limit && !parser.errored; at += pieceBytes) {
    if (at > 0) await setImmediate();
    withoutStacks(() => parser.write(bytes.subarray(at, at + pieceBytes)));
  }
  const isEnough = rows.length >= limit;
  parser.end();
  const error = await failure;
  if (error === undefined || isEnough) return { rows };
  if (!(error instanceof CsvError)) throw error;
  const message = msg(error.code === 'CSV_QUOTE_NOT_CLOSED' ? 'table.openQuote' : 'table.textAfterQuote');
  return { rows, error: new TableError('csv', message, line) };
};

/** The separator that yields the most known headings. */
const detectSeparator = async (text: string, score: HeaderScore): Promise<string[]> => {
  const head = text.slice(0, 50_000);
  const scores: number[] = [];
  for (const one of separatorCandidates)
    scores.push(Math.max(0, ...(await split(head, one, headerSearchRows)).rows.map(score)));
  return separatorCandidates[scores.indexOf(Math.max(...scores))] ?? [','];
};

/** Web applications export a table as a page, or as XML, and name it `.xls`. @throws TableError */
export const refuseMarkup = (text: string): void => {
  if (
    /^\s*(<(!doctype|\?xml|html|head|meta|body|table|style|div)\b|MIME-Version:)/i.test(text.slice(0, 1_000))
  )
    throw new TableError('xlsx', msg('table.webPage'));
};

/**
 * Returns the first `limit` rows that are not empty.
 * @throws TableError `csv` for unbalanced quotes.
 */
export const csvRows = async (text: string, score: HeaderScore, limit: number): Promise<GridRow[]> => {
  refuseMarkup(text);
  const first = /^[^\r\n]*/.exec(text)?.[0] ?? '';
  const declared = declaredSeparator(first);
  // The declaration's line end stays, so that line numbers match the file.
  const body = declared === undefined ? text : text.slice(first.length);
  const { rows, error } = await split(
    body,
    declared === undefined ? await detectSeparator(body, score) : [declared],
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
    return withoutStacks(() => parse(`${text}\n`, { ...ragged, delimiter }));
  } catch (error) {
    if (error instanceof CsvError) return unquoted();
    throw error;
  }
};
