/**
 * Reads the result of an invariant that a person has uploaded. A file that has lost data is refused here and not at the
 * comparison, when the result from before the upgrade can no longer be saved again.
 */
import { shorten } from '@perennial/domain/text/rules';
import { msg } from '@perennial/messages/message';
import { decodeText } from '@perennial/tabular/decode';
import { TableError } from '@perennial/tabular/error';
import { isCompoundFile, isZip } from '@perennial/tabular/workbook/open';
import { isHeader } from './header.ts';
import { type ResultTable, resultLimits, tooLarge } from './table.ts';
import { textTable } from './text.ts';
import { workbookTable } from './workbook.ts';

export type ResultRows = ResultTable & {
  name: string;
  /** Without the header. */
  rowCount: number;
  /** The file's first five rows, its header included, with at most 20 shortened cells each. */
  preview: string[][];
};

type ResultFile = { bytes: Uint8Array; name: string };

const otherFile = /\.(sql|png|jpe?g|gif|bmp|heic|webp|pdf|docx?|html?|zip|rar|7z)$/i;
const otherText = /^(%PDF-|<!doctype html|<html|<\?xml|select\s[\s\S]{1,2000}\sfrom\s)/i;

/** The default limits of text output, of Management Studio's grid, and of an Excel cell. */
const cutOffAt: Record<ResultTable['format'], number> = { report: 256, delimited: 65_535, xlsx: 32_767 };

/** What Excel writes to a CSV file for a long number, and for a timestamp with milliseconds. */
const displayedOnly = /^(-?\d(\.\d{1,5})?E\+(1[1-9]|[23]\d)|\d\d:\d\d\.\d)$/;

const refuseLostData = ({ format, rows }: ResultTable): void => {
  const length = cutOffAt[format];
  for (const row of rows)
    for (const value of row) {
      if (value.length === length) throw new TableError('truncated', msg('resultFile.truncated', { length }));
      if (format === 'delimited' && displayedOnly.test(value))
        throw new TableError('lostDigits', msg('resultFile.lostDigits', { value }));
    }
};

const textOf = ({ bytes, name }: ResultFile): string => {
  try {
    return decodeText(bytes);
  } catch (error) {
    // The general message names an encoding option, which this upload does not have.
    throw error instanceof TableError
      ? new TableError('encoding', msg('resultFile.encoding', { name }))
      : error;
  }
};

const tableOf = async (file: ResultFile): Promise<ResultTable | undefined> => {
  const { bytes, name } = file;
  const notResult = (): TableError => new TableError('notResult', msg('resultFile.notResult', { name }));
  if (otherFile.test(name)) throw notResult();
  if (bytes.length > resultLimits.megabytes * 1e6) throw tooLarge();
  if (isZip(bytes) || isCompoundFile(bytes)) return workbookTable(bytes);
  const text = textOf(file);
  if (otherText.test(text.trimStart())) throw notResult();
  return textTable(text);
};

const withHeader = (table: ResultTable): ResultTable => {
  const [first, ...rest] = table.rows;
  return table.format !== 'report' && first && isHeader(first, rest)
    ? { ...table, header: first, rows: rest }
    : table;
};

/** @throws TableError, a `request.invalid` with its message in both languages. */
export const readResultFile = async (file: ResultFile): Promise<ResultRows> => {
  const { name } = file;
  const found = await tableOf(file);
  if (!found) throw new TableError('empty', msg('resultFile.empty', { name }));
  const table = withHeader(found);
  const { header, rows } = table;
  const cells = rows.reduce((sum, row) => sum + row.length, 0);
  if (rows.length > resultLimits.rows || cells > resultLimits.cells) throw tooLarge();
  refuseLostData(table);
  const preview = (header ? [header, ...rows.slice(0, 4)] : rows.slice(0, 5)).map((row) =>
    row.slice(0, 20).map((cell) => shorten(cell, 100)),
  );
  return { ...table, name, rowCount: rows.length, preview };
};
