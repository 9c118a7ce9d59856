/** Writes exported tables. Text in a cell never becomes a formula or a control character. */
import { withoutControls } from '@perennial/domain/text/rules';
import { stringify } from 'csv-stringify/sync';
import writeExcelFile, { type Cell, type SheetData } from 'write-excel-file/node';

const inertCell = (cell: Cell): Cell =>
  typeof cell === 'object' &&
  cell !== null &&
  'type' in cell &&
  cell.type === String &&
  typeof cell.value === 'string'
    ? { ...cell, type: String, value: withoutControls(cell.value) }
    : cell;

export const xlsxType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

export const xlsxOf = async (
  sheets: readonly { sheet: string; data: SheetData }[],
): Promise<Uint8Array<ArrayBuffer>> => {
  const inert = sheets.map((sheet) => ({ ...sheet, data: sheet.data.map((row) => row.map(inertCell)) }));
  return new Uint8Array(await writeExcelFile(inert).toBuffer());
};

/** With a byte order mark, by which Excel recognises UTF-8. Leading white space could hide a formula. */
export const csvOf = (rows: readonly (readonly string[])[]): string =>
  stringify(
    rows.map((row) => row.map((cell) => withoutControls(cell).trimStart())),
    { bom: true, escape_formulas: true, record_delimiter: 'windows', quoted_match: /[\n\t;]/ },
  );
