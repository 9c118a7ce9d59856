/** How a sheet is read: its formatted codes as displayed (000101) or as stored (101), and what is struck through. */
import type { SheetSettings, Source } from '@perennial/domain/delivery/migration/plan/rules';

const sheetsOf = (source: Source | undefined): Record<string, SheetSettings> =>
  (source && 'sheets' in source && source.sheets) || {};

/** The draft lists every column in which the two differ. */
export const codeColumns = (source: Source, table: string): string[] =>
  Object.keys(sheetsOf(source)[table]?.codes ?? {});

export const storedCodes = (source: Source, table: string): string[] =>
  codeColumns(source, table).filter((name) => sheetsOf(source)[table]?.codes?.[name] === 'stored');

export const withStoredCodes = (source: Source, table: string, stored: readonly string[] = []): Source => {
  const columns = codeColumns(source, table);
  if (columns.length === 0 || source.kind !== 'files') return source;
  const codes = Object.fromEntries(
    columns.map((name) => [name, stored.includes(name) ? 'stored' : 'displayed'] as const),
  );
  return { ...source, sheets: { ...source.sheets, [table]: { ...source.sheets?.[table], codes } } };
};

export const struckChoice = (source: Source, table: string): SheetSettings['struck'] =>
  sheetsOf(source)[table]?.struck;

export const withStruckChoice = (source: Source, table: string, struck: SheetSettings['struck']): Source =>
  struck === struckChoice(source, table) || source.kind !== 'files'
    ? source
    : { ...source, sheets: { ...source.sheets, [table]: { ...source.sheets?.[table], struck } } };
