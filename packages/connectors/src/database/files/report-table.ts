/** Opens a sheet or text file that may be an exported report, and describes what makes it one. */

import { draftSheet } from '@perennial/domain/delivery/migration/draft/sheets';
import type { SheetSettings } from '@perennial/domain/delivery/migration/plan/rules';
import type { SheetFacts } from '@perennial/domain/delivery/migration/schema-info/rules';
import { findHeader, type NumberedRow, titleOf } from '@perennial/tabular/report-header';
import type { MergedRange } from '@perennial/tabular/workbook/sheet';
import { unitOfColumn } from './column-meaning.ts';
import type { Description } from './description.ts';
import { type FileTable, HeaderError } from './file-table.ts';
import { perFileVersion } from './per-version.ts';
import { findSummary, type Summary, withoutSummary } from './summary-rows.ts';
import { withTypedCells } from './typed-cells.ts';

type Report = {
  path: string;
  name: string;
  /** Of its `.columns` file. */
  description: Description;
  top: readonly NumberedRow[];
  merged?: readonly MergedRange[];
  open: (description: Description) => FileTable | Promise<FileTable>;
};

export type ReportOptions = {
  sheets?: Readonly<Record<string, SheetSettings>>;
  /** Completes `sheets` as a draft would. A run reads only as its plan says. */
  drafting?: boolean;
};

const summaries = perFileVersion<Summary>();

const summaryOf = ({ path, name }: Report, table: FileTable, settings: Description): Promise<Summary> =>
  summaries(path, [name, table.encoding, settings], async () =>
    table.columns.length > 1
      ? findSummary(table)
      : { positions: new Set<string>(), summaryRows: [], wrongTotals: [] },
  );

const openWith = async (report: Report, given: SheetSettings, drafting: boolean): Promise<FileTable> => {
  const settings = { ...report.description, ...given };
  const below = report.top.filter(({ number }) => number > (settings.skip ?? 0));
  const header = settings.columns ? {} : findHeader(below, report.merged);
  const detected = { ...report.description, ...header, ...given };
  const title = titleOf(report.top, detected);
  const open = async (chosen: Description) => withTypedCells(await report.open(chosen), chosen, title);
  let table: FileTable;
  try {
    table = await open(drafting ? detected : settings);
  } catch (error) {
    if (!(error instanceof HeaderError)) throw error;
    // The plan's check reports the missing setting, unless the file is excluded.
    table = await open(detected);
  }
  const summary = await summaryOf(report, table, drafting ? detected : settings);
  const { summaryRows, wrongTotals } = summary;
  const units = table.columns.flatMap((column) => {
    const { power, isMoney } = unitOfColumn(column, title);
    return power ? { column, factor: `${10 ** power}`, isMoney } : [];
  });
  const { doubts: ofCells = [], ...formatting } = table.formatting ?? {};
  const doubts = [...ofCells, ...(summary.doubts ?? [])];
  const sheet: SheetFacts = {
    ...(units.length > 0 && { units }),
    ...header,
    summaryRows,
    wrongTotals,
    merged: [],
    codes: [],
    ...formatting,
    ...(doubts.length > 0 && { doubts }),
  };
  // Excel saves a cleared row as a line of separators. In a described dump, such a line is a row of NULLs.
  const hasEmptyRows = summary.positions.size > 0 && !report.description.columns;
  const signs = [Object.keys(header), summaryRows, sheet.merged, sheet.codes, doubts, units];
  const isReport = hasEmptyRows || signs.some((list) => list.length > 0);
  const isLeftOut = settings.summaryRows === 'check' || settings.summaryRows === 'omit';
  return { ...(isLeftOut ? withoutSummary(table, summary) : table), ...(isReport && { sheet }) };
};

export const reportTable = async (
  report: Report,
  { sheets, drafting = false }: ReportOptions,
): Promise<FileTable> => {
  const given = sheets?.[report.name] ?? {};
  const table = await openWith(report, given, drafting);
  if (!drafting || !table.sheet) return table;
  const drafted = await openWith(report, draftSheet(table.sheet, given), false);
  return { ...drafted, sheet: { ...table.sheet, ...drafted.sheet } };
};
