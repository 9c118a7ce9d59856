/** A plan must say how to read whatever makes a file a report, and the report's own totals must add up. */

import { type Message, msg } from '@perennial/messages/message';
import { excluder } from '../coverage/exclusions.ts';
import { draftSheet, summaryRowList } from '../draft/sheets.ts';
import type { Plan, SheetSettings } from '../plan/rules.ts';
import { queriedTables } from '../query/tables.ts';
import { type SchemaInfo, type SheetFacts, unlabelled } from '../schema-info/rules.ts';
import { error, finding, tableOf, warning } from './find.ts';
import { tablesRead } from './reads.ts';
import type { Finding } from './rules.ts';
import { doubtFindings, unitFindings } from './sheet-cells.ts';

const path = '/source/sheets';

const unsettled = (table: string, sheet: SheetFacts, given: SheetSettings): Message[] => [
  ...((['skip', 'headerRows'] as const).some((name) => sheet[name] !== undefined && given[name] === undefined)
    ? [msg('sheet.header', { table })]
    : []),
  ...(sheet.summaryRows.length > 0 && !given.summaryRows
    ? [msg('sheet.totalsAsData', { table, rows: summaryRowList(sheet) })]
    : []),
  ...sheet.merged
    .filter(({ isAmount }) => !given.merged || (isAmount && given.merged === 'fill' && !given.mergedOnce))
    .map(({ column }) => msg('sheet.merged', { table, column })),
  ...sheet.codes
    .filter(({ column }) => !given.codes?.[column])
    .map((code) => msg('sheet.code', { table, ...code })),
];

const summaryFindings = (table: string, sheet: SheetFacts, { summaryRows }: SheetSettings): Finding[] => {
  if (!summaryRows || sheet.summaryRows.length === 0) return [];
  const about = { table, rows: summaryRowList(sheet) };
  const remedy = msg('sheet.summaryChoices');
  if (summaryRows === 'data') return [warning(path, 'notice', msg('sheet.totalsAsData', about), remedy)];
  if (summaryRows === 'omit') return [warning(path, 'limit', msg('sheet.totalsUnchecked', about), remedy)];
  if (sheet.wrongTotals.length === 0)
    return [finding('info', path, 'notice', msg('sheet.totalsChecked', about), remedy)];
  return sheet.wrongTotals.map((total) =>
    error(path, 'sheetTotal', msg('sheet.wrongTotal', { table, ...total }), msg('sheet.exportAgain')),
  );
};

/** Both sides of a total are read this way, so only a person can tell whether it is right. These lead the signers' summary. */
const readings = (
  table: string,
  sheet: SheetFacts,
  { summaryRows = 'data', merged, mergedOnce }: SheetSettings,
): Message[] => {
  const rows = sheet.summaryRows.flatMap(({ row, label }) => (label === unlabelled ? row : [])).join(', ');
  return [
    ...(rows && summaryRows !== 'data' ? [msg('sheet.reading.total', { table, rows })] : []),
    ...sheet.merged
      .filter(({ isAmount }) => isAmount)
      .map(({ column }) =>
        msg(
          merged === 'fill' && !mergedOnce?.includes(column) ? 'sheet.reading.filled' : 'sheet.reading.once',
          { table, column },
        ),
      ),
  ];
};

const findingsOf = (table: string, sheet: SheetFacts, given: SheetSettings = {}): Finding[] => {
  const remedy = msg('sheet.settle', {
    settings: `${JSON.stringify(table)}: ${JSON.stringify(draftSheet(sheet, given))}`,
  });
  return [
    ...unsettled(table, sheet, given).map((message) => error(path, 'sheet', message, remedy)),
    ...summaryFindings(table, sheet, given),
    ...readings(table, sheet, given).map((message) =>
      warning(path, 'notice', message, msg('sheet.checkReading')),
    ),
    ...(sheet.doubts ?? []).flatMap((doubt) => doubtFindings(table, doubt, given)),
    ...sheet.codes.flatMap((code) => {
      const choice = given.codes?.[code.column];
      if (!choice) return [];
      return warning(
        path,
        'notice',
        msg('sheet.codeRead', { table, ...code, read: code[choice] }),
        msg('sheet.codeChoices'),
      );
    }),
  ];
};

export const sheetFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] => {
  if (plan.source.kind !== 'files') return [];
  const { sheets = {} } = plan.source;
  const queried = queriedTables(plan, source);
  const read = new Set(plan.tables.flatMap((table) => [...tablesRead(table)]));
  const isExcluded = excluder(plan);
  return [
    ...Object.keys(sheets)
      .filter((table) => !tableOf(source, table))
      .map((table) => warning(path, 'unknown', msg('sheet.unknown', { table }), msg('sheet.rename'))),
    ...source.tables.flatMap(({ name, sheet }) => {
      if (!sheet || !(read.has(name) || queried.has(name))) return [];
      const isUsed = ({ column }: { column: string }): boolean => !isExcluded('columns', `${name}.${column}`);
      const used = {
        ...sheet,
        merged: sheet.merged.filter(isUsed),
        codes: sheet.codes.filter(isUsed),
        doubts: sheet.doubts?.filter(isUsed) ?? [],
      };
      return findingsOf(name, used, sheets[name]);
    }),
    ...(source.tables.some(({ sheet }) => sheet?.units) ? unitFindings(plan, source, target) : []),
  ];
};
