/** The rows of an uploaded query result, and the limits of such a file. */
import { msg, type Text } from '@perennial/messages/message';
import { TableError } from '@perennial/tabular/error';

export type Row = readonly string[];

export type ResultTable = {
  /** `report` is the text output of Management Studio or sqlcmd. */
  format: 'delimited' | 'report' | 'xlsx';
  header?: Row;
  rows: Row[];
  /** Set if a value that contains the separator would have been split. */
  unquotedSeparator?: string;
  /** Whether Excel stores any of the values as a number. */
  hasNumericCells?: boolean;
  /** What a comparison with this file does not cover. */
  notes: Text[];
};

export const resultLimits = { megabytes: 10, rows: 50_000, cells: 250_000 } as const;

export const tooLarge = (): TableError =>
  new TableError('tooLarge', msg('resultFile.tooLarge', resultLimits));

export const widthOf = (rows: readonly Row[]): number =>
  rows.reduce((max, row) => Math.max(max, row.length), 0);
