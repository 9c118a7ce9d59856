/** Reads a result that was saved as text: CSV, tab-separated, or the report of Management Studio or sqlcmd. */
import { msg } from '@perennial/messages/message';
import { declaredSeparator, verbatimRecords } from '@perennial/tabular/csv';
import { TableError } from '@perennial/tabular/error';
import { alignedRows, unpadded } from './aligned.ts';
import { couldBeHeader } from './header.ts';
import { type ResultTable, resultLimits, tooLarge, widthOf } from './table.ts';
import { isInformation, refuseFailedQuery, statedRowCount } from './tool-messages.ts';

const maxLineLength = 200_000;

const isFilled = (line: string): boolean => line.trim() !== '';
const isRowCount = (line: string): boolean => statedRowCount(line) !== undefined;
const isDashes = (line: string): boolean => /^-[- ,;|\t]*$/.test(line);
const severalSets = (): TableError => new TableError('severalSets', msg('resultFile.severalSets'));

/** The one in most lines. The comma loses a tie, because values contain it most often. */
const separatorOf = (lines: readonly string[]): string => {
  const bare = lines
    .join('\n')
    .replace(/(?<=^|[\t;|,"])"[^"]*"/gm, '')
    .split('\n');
  const candidates = ['\t', ';', '|', ','];
  const counts = candidates.map((one) => bare.filter((line) => line.includes(one)).length);
  const max = Math.max(...counts);
  return (max > 0 && candidates[counts.indexOf(max)]) || ',';
};

const delimited = (lines: readonly string[]): ResultTable => {
  const declared = declaredSeparator(lines[0] ?? '');
  const separator = declared ?? separatorOf(lines);
  const text = lines.slice(declared ? 1 : 0).join('\n');
  if (text.split(separator, resultLimits.cells + 1).length > resultLimits.cells) throw tooLarge();
  const records = lines.length === 0 ? [] : verbatimRecords(text, separator);
  // With a single column, an empty line is a row.
  const rows = widthOf(records) > 1 ? records.filter((row) => row.length > 1 || row.some(isFilled)) : records;
  const isQuoted = rows.some((row) => row.some((cell) => cell.includes(separator)));
  return { format: 'delimited', rows, notes: [], ...(!isQuoted && { unquotedSeparator: separator }) };
};

const underlined = (heading: string, dashes: string, body: readonly string[]): ResultTable => {
  if (body.some((line) => isDashes(line) && (line.trimEnd() === dashes || line.includes('-----'))))
    throw severalSets();
  const separator = /[^-]/.exec(dashes)?.[0] ?? ' ';
  if (dashes.split(separator).length * (body.length || 1) > resultLimits.cells) throw tooLarge();
  const lines = [heading, ...body];
  const aligned = alignedRows(lines, dashes, separator);
  const [header = [], ...rows] = aligned ?? lines.map((line) => line.split(separator).map(unpadded));
  return { format: 'report', header, rows, notes: [], ...(!aligned && { unquotedSeparator: separator }) };
};

/** The stated count also settles whether the first row is a header. */
const withStatedCount = (table: ResultTable, stated: number): ResultTable => {
  const rows = table.rows.map((row) => row.map(unpadded));
  const [first, ...rest] = rows;
  if (rows.length === stated) return { ...table, format: 'report', rows };
  if (!table.header && first && rest.length === stated && couldBeHeader(first))
    return { ...table, format: 'report', header: first, rows: rest };
  throw new TableError('countMismatch', msg('resultFile.countMismatch', { stated, count: rows.length }));
};

/** Undefined if the text has no result at all. @throws TableError */
export const textTable = (text: string): ResultTable | undefined => {
  const maxLines = 2 * resultLimits.rows;
  const all = text.replace(/(\r\n|\r|\n)$/, '').split(/\r\n|\r|\n/, maxLines);
  if (all.length === maxLines || all.some(({ length }) => length > maxLineLength)) throw tooLarge();
  refuseFailedQuery(all);
  const lines = all.filter((line) => !isInformation(line));
  const isData = (line: string): boolean => isFilled(line) && !isRowCount(line);
  const [first, last] = [lines.findIndex(isData), lines.findLastIndex(isData)];
  const footer = lines.findIndex((line, i) => i > last && isRowCount(line));
  const stated = statedRowCount(lines[footer] ?? '');
  if (first === -1) return stated === 0 ? { format: 'report', rows: [], notes: [] } : undefined;
  if (lines.slice(first, last).some(isRowCount)) throw severalSets();
  const hasMessages = stated !== undefined || lines.length < all.length;
  // One empty line precedes the count. Any others are rows.
  const end = Math.max(last + 1, footer - 1);
  // The header of unnamed columns is blank. In a file without messages, a dash or two are a value.
  const at = [first, first + 1].find(
    (i) => i > 0 && isDashes(lines[i] ?? '') && (hasMessages || /---.|.---/.test(lines[i] ?? '')),
  );
  const table =
    at === undefined
      ? delimited(hasMessages ? lines.slice(first, end) : lines)
      : underlined(lines[at - 1] ?? '', lines[at]?.trimEnd() ?? '', lines.slice(at + 1, end));
  return stated === undefined ? table : withStatedCount(table, stated);
};
