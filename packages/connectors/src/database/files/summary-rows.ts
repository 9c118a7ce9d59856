/** Finds the totals, subtotals, footers and repeated headers among a file's rows. */

import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import { type SheetFacts, unlabelled } from '@perennial/domain/delivery/migration/schema-info/rules';
import { shorten } from '@perennial/domain/text/rules';
import { isReportFooter, totalLikelihood } from '@perennial/tabular/summary-rows';
import { isCodeColumn } from './column-meaning.ts';
import { codeChecker, type Doubts } from './doubtful-cells.ts';
import type { FileTable } from './file-table.ts';
import { pickRows } from './pick-rows.ts';
import { runningTotals } from './running-totals.ts';

export type Summary = Pick<SheetFacts, 'summaryRows' | 'wrongTotals' | 'doubts'> & {
  positions: ReadonlySet<string>;
};
type Row = { position: string; row: number; cells: (string | null)[] };

const maxListed = 20;
const { signal } = new AbortController();

const textsOf = (fields: SourceRow): Row['cells'] =>
  fields.map((field) => (field === null || typeof field === 'string' ? field : '\uFFFD'));

const labelOf = ({ cells }: Row): string => {
  const words = cells.filter((text) => text && /\p{L}/u.test(text));
  return shorten(words.slice(0, 2).join(' ') || unlabelled, 30);
};

/** Most files have no total, and are read without adding up their rows. At the first sign of one, the search starts again. */
export const findSummary = async (table: FileTable, isSumming = false): Promise<Summary> => {
  const { columns, read, linesAbove } = table;
  const totals = runningTotals(columns, isSumming);
  let needsSums = false;
  const found: Row[] = [];
  const wrongTotals: Summary['wrongTotals'] = [];
  const doubts: Doubts = [];
  const checkCodes = codeChecker(columns, doubts);
  const leading: Row[] = [];
  let footers: Row[] = [];
  let line = linesAbove ?? 0;

  const takeTotal = (one: Row, isCertain: boolean): boolean => {
    const { rows, confirmed, differences } = totals.compare(one.cells);
    if (!isCertain && (rows < 2 || confirmed === 0 || differences.length > 0)) return false;
    const hasOwnCode = one.cells.some(
      (text, i) => text && isCodeColumn(columns[i] ?? '') && text !== totals.above()[i] && text !== `${rows}`,
    );
    if (labelOf(one) === unlabelled && hasOwnCode) return false;
    wrongTotals.push(...differences.map((difference) => ({ row: one.row, ...difference })));
    found.push(one);
    totals.endGroup();
    return true;
  };

  const take = (one: Row): void => {
    const { cells } = one;
    if (cells.every((text) => !text?.trim())) {
      // Reports separate their parts with empty rows.
      found.push(one);
      return;
    }
    const likelihood = totalLikelihood(cells, totals.above());
    if (likelihood && !isSumming) needsSums = true;
    else if (likelihood === 'certain' && totals.above().length === 0) leading.push(one);
    else if (cells.every((text, i) => text === columns[i])) found.push(...footers.splice(0), one);
    else if (isReportFooter(cells)) footers.push(one);
    else if (!likelihood || !takeTotal(one, likelihood === 'certain')) {
      footers = [];
      totals.add(cells);
      checkCodes(one.row, cells);
    }
  };

  for await (const batch of read([...columns.keys(), -1], {}, signal)) {
    batch.each((fields) => {
      const cells = textsOf(fields);
      const position = String(cells.pop());
      line += 1;
      take({ position, row: linesAbove === undefined ? Number(position) : line, cells });
    });
    if (needsSums) return findSummary(table, true);
  }
  // A total above its rows can only be compared at the end.
  for (const one of leading) takeTotal(one, true);
  const all = [...found, ...footers].sort((a, b) => a.row - b.row);
  const named = all.filter(({ cells }) => cells.some((text) => text?.trim()));
  return {
    positions: new Set(all.map(({ position }) => position)),
    summaryRows: named.slice(-maxListed).map((one) => ({ row: one.row, label: labelOf(one) })),
    wrongTotals: wrongTotals.slice(0, maxListed),
    doubts,
  };
};

export const withoutSummary = (table: FileTable, { positions }: Summary): FileTable => ({
  ...table,
  totalRows: positions.size,
  count: async () => (await table.count()) - BigInt(positions.size),
  read: async function* (places, range, cancelled) {
    for await (const batch of table.read([...places, -1], range, cancelled)) {
      const kept: number[] = [];
      batch.each((row, index) => {
        if (!positions.has(String(row.at(-1)))) kept.push(index);
      });
      if (kept.length > 0) yield pickRows(batch, kept);
    }
  },
});
