/** Reads a result from an Excel workbook: the stored values, those of hidden rows and columns too. */
import { msg } from '@perennial/messages/message';
import { TableError } from '@perennial/tabular/error';
import { someOf } from '@perennial/tabular/grid';
import { type Cell, paddedCode, storedText } from '@perennial/tabular/workbook/cell';
import { openWorkbook, type Sheet } from '@perennial/tabular/workbook/open';
import { type ResultTable, resultLimits, tooLarge } from './table.ts';
import { refuseFailedQuery } from './tool-messages.ts';

/** Excel keeps 15 digits of a number. It drops further decimals, and turns further whole digits into zeros. */
const mayBeRounded = (number: string): boolean =>
  number.replace(/\D/g, '').replace(/^0+/, '').length >= (number.includes('.') ? 15 : 16);

const textOf = (cell: Cell | undefined, line: number): string => {
  if (cell === undefined) return '';
  if (cell.kind === 'error') throw new TableError('cellError', msg('resultFile.cellError'), line);
  const value = storedText(cell);
  if (cell.kind === 'number' && mayBeRounded(value))
    throw new TableError('lostDigits', msg('resultFile.lostDigits', { value }), line);
  return paddedCode(cell) ?? value.replace(/\r\n?/g, '\n');
};

const hasData = async (sheet: Sheet): Promise<boolean> => {
  for await (const batch of sheet.rows())
    if (batch.some(({ cells }) => cells.some((cell) => cell?.value))) return true;
  return false;
};

const namesOf = (sheets: readonly Sheet[]): string => someOf(sheets.map(({ name }) => name));

/** Undefined if no visible sheet has data. @throws TableError */
export const workbookTable = async (bytes: Uint8Array): Promise<ResultTable | undefined> => {
  const visible: Sheet[] = [];
  const hidden: Sheet[] = [];
  for (const one of await openWorkbook(bytes))
    if (await hasData(one)) (one.hidden ? hidden : visible).push(one);
  if (visible.length > 1)
    throw new TableError('severalSheets', msg('resultFile.severalSheets', { names: namesOf(visible) }));
  const [sheet] = visible;
  if (!sheet) return undefined;
  const rows: string[][] = [];
  let [width, characters, hasNumericCells] = [0, 0, false];
  for await (const batch of sheet.rows())
    for (const { cells, number } of batch) {
      const row = Array.from(cells, (cell) => textOf(cell, number));
      if (row.some(Boolean)) rows.push(row);
      hasNumericCells ||= cells.some((cell) => cell?.kind === 'number');
      width = Math.max(width, row.length);
      // Shared strings let a small workbook hold far more text than its size.
      characters += row.reduce((sum, cell) => sum + cell.length, 0);
      if (rows.length * width > resultLimits.cells || characters > resultLimits.megabytes * 1e6)
        throw tooLarge();
    }
  refuseFailedQuery(rows.map((row) => row.join(',')));
  return {
    format: 'xlsx',
    rows: rows.map((row) => Array.from({ length: width }, (_, i) => row[i] ?? '')),
    hasNumericCells,
    notes: [
      ...(hidden.length > 0 ? [msg('resultFile.hiddenSheets', { names: namesOf(hidden) })] : []),
      ...(hasNumericCells ? [msg('resultFile.excelNumbers')] : []),
    ],
  };
};
