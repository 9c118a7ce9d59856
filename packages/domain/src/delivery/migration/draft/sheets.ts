/** What a draft says about exported sheets. */
import type { ColumnPlan, SheetSettings } from '../plan/rules.ts';
import { isNumeric } from '../reconciliation/amount-names.ts';
import type { ColumnInfo, SheetFacts, TableInfo } from '../schema-info/rules.ts';

type Tables = readonly Pick<TableInfo, 'name' | 'sheet'>[];

/** Totals and merged cells are always settled, since the next export may be the first to have them. `given` takes precedence. */
export const draftSheet = (
  { skip, headerRows, merged, codes, doubts }: SheetFacts,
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
    ...(doubts?.some(({ kind }) => kind === 'spaces') && { spaces: 'trim' }),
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

/** From a sum in 万元 to yuan, unless the target's name has that unit too. */
export const unitConversion = (
  from: string,
  to: Pick<ColumnInfo, 'name' | 'kind' | 'scale'>,
  units: SheetFacts['units'] = [],
): { factor: string; scale: number } | undefined => {
  const { factor } = units.find((one) => one.column === from && one.isMoney) ?? {};
  if (!factor || !isNumeric(to) || /[万千]|wan(?![a-z])/i.test(to.name)) return undefined;
  return { factor, scale: to.kind === 'integer' ? 0 : (to.scale ?? 2) };
};

export const draftSheetColumn = (
  column: ColumnPlan,
  from: string,
  to: ColumnInfo,
  sheet?: SheetFacts,
): ColumnPlan => {
  const conversion = unitConversion(from, to, sheet?.units);
  return conversion ? { ...column, value: { convert: { of: column.value, ...conversion } } } : column;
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
