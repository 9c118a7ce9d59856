import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { msg } from '@perennial/messages/message';
import { setupFault } from '../source-error.ts';
import type { Description } from './description.ts';
import type { FileTable } from './file-table.ts';
import { describeFile, type FolderEntry, unreadableWorkbooks, workbook } from './folder.ts';
import { headerEncoding } from './header-encoding.ts';
import { type ReportOptions, reportTable } from './report-table.ts';
import { sheetTable } from './sheet-table.ts';
import { cellsOf, storedSheets } from './stored-sheets.ts';
import { topLines } from './text-head.ts';
import { textTable } from './text-table.ts';

const topRows = 30;

/** Listed, so that a plan has to exclude it by name. */
const unreadableTable = (file: string): FileTable => {
  const refuse = (): never => {
    throw setupFault(msg('source.format', { file }));
  };
  return {
    columns: [],
    encoding: 'utf-8',
    bytes: 0,
    upperBound: refuse,
    cut: refuse,
    read: refuse,
    count: refuse,
  };
};

/** The tables of a file by their names: one, or `FILE.SHEET` each where a workbook has several sheets, hidden ones included. */
export const openFile = async (
  folder: string,
  { table, file, extension }: FolderEntry,
  { encoding, ...options }: ReportOptions & { encoding?: Encoding },
): Promise<Map<string, FileTable>> => {
  const path = join(folder, file);
  if (unreadableWorkbooks.includes(extension)) return new Map([[table, unreadableTable(file)]]);
  if (extension !== workbook) {
    const description = await describeFile(folder, table);
    const text = { path, extension, description, encoding: encoding ?? (await headerEncoding(path)) };
    const top = description.columns ? [] : await topLines(text, topRows);
    const open = (settings: Description) => textTable({ ...text, description: settings });
    return new Map([[table, await reportTable({ path, name: table, description, top, open }, options)]]);
  }
  const { size } = await stat(path);
  const sheets = await storedSheets(path);
  if (sheets.length === 0) throw new Error('it is empty: no sheet holds anything');
  const tables = new Map<string, FileTable>();
  for (const sheet of sheets) {
    const name = sheets.length === 1 ? table : `${table}.${sheet.name}`;
    const description = await describeFile(folder, name);
    const top = sheet.rows.slice(0, topRows).map((row) => ({ number: row.number, cells: cellsOf(row) }));
    const open = (settings: Description) => sheetTable(sheet, settings, size);
    tables.set(
      name,
      await reportTable({ path, name, description, top, merged: sheet.merged, open }, options),
    );
  }
  return tables;
};
