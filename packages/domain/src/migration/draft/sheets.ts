/** What a draft says about exported sheets. */
import type { SheetSettings } from '../plan/rules.ts';
import type { SheetFacts, TableInfo } from '../schema-info/rules.ts';

type Tables = readonly Pick<TableInfo, 'name' | 'sheet'>[];

/** Totals and merged cells are always settled, since the next export may be the first to have them. `given` takes precedence. */
export const draftSheet = (
  { skip, headerRows, merged, codes }: SheetFacts,
  given: SheetSettings = {},
): SheetSettings => {
  const mergedOnce = merged.filter(({ isAmount }) => isAmount).map(({ column }) => column);
  const displayed = Object.fromEntries(codes.map(({ column }) => [column, 'displayed' as const]));
  return {
    ...(skip !== undefined && { skip }),
    ...(headerRows !== undefined && { headerRows }),
    summaryRows: 'check',
    merged: 'fill',
    ...(mergedOnce.length > 0 && { mergedOnce }),
    ...given,
    ...(codes.length > 0 && { codes: { ...displayed, ...given.codes } }),
  };
};

export const draftSheets = (
  tables: Tables,
  given: Record<string, SheetSettings> = {},
): { sheets?: Record<string, SheetSettings> } => {
  const drafted = tables.flatMap(({ name, sheet }) =>
    sheet ? [[name, draftSheet(sheet, given[name])] as const] : [],
  );
  const sheets = { ...given, ...Object.fromEntries(drafted) };
  return Object.keys(sheets).length > 0 ? { sheets } : {};
};

export const summaryRowList = ({ summaryRows }: SheetFacts): string =>
  summaryRows.map(({ row, label }) => `${row} (${label})`).join(', ');

/** Comments for the draft's author. */
export const sheetNotes = (tables: Tables): string[] =>
  tables
    .flatMap(({ name, sheet }) => [
      ...(sheet?.skip || sheet?.headerRows
        ? [`${name}: the data is read from row ${(sheet.skip ?? 0) + (sheet.headerRows ?? 1) + 1} on`]
        : []),
      ...(sheet?.summaryRows.length
        ? [`${name}: these rows are totals or footers, not data: ${summaryRowList(sheet)}`]
        : []),
      ...(sheet?.codes ?? []).map(
        ({ column, stored, displayed }) =>
          `${name}.${column}: is the code ${displayed} (displayed) or ${stored} (stored)? Choose under source.sheets.`,
      ),
    ])
    .map((note) => note.replaceAll(/\s+/g, ' '));
