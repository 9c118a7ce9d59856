/** Sums a report's rows, and compares its subtotals and totals with them. */
import {
  type Amount,
  addAmounts,
  amountText,
  parseDisplayedAmount,
  subtractAmounts,
  zeroAmount,
} from '@perennial/domain/migration/value/amount';
import { isAmountColumn, isCodeColumn, isRatioColumn } from './column-meaning.ts';

type Cells = readonly (string | null)[];
/** The sums of the first `rows` rows. */
type Sums = { rows: number; amounts: readonly (Amount | undefined)[] };
type Difference = { column: string; stated: string; summed: string };
type Comparison = { rows: number; confirmed: number; differences: Difference[] };

const nothing: Sums = { rows: 0, amounts: [] };
/** Bounds the search for a wrong subtotal's start. */
const maxStarts = 2_000;

/** Spreadsheets add in floating point, and reports round a total to its decimals. */
const agrees = (stated: Amount, summed: Amount): boolean => {
  const size = (amount: Amount): number => Math.abs(Number(amountText(amount)));
  const rounding = 0.5 * 10 ** -Math.max(2, stated.scale);
  const noise = Math.min(0.001, 1e-9 + size(stated) * 1e-13);
  return size(subtractAmounts(stated, summed)) <= (stated.scale >= 2 ? Math.max(rounding, noise) : noise);
};

export const runningTotals = (columns: readonly string[]) => {
  const isSummed = columns.map((name) => !isRatioColumn(name) && !isCodeColumn(name) && name !== '序号');
  let now = nothing;
  let above: Cells = [];
  /** A total begins at the top or after an earlier total. */
  const starts: Sums[] = [];
  /** Where each column's value last changed. Some reports give a group of one row no subtotal. */
  const groups: Sums[] = [];

  const since = (start: Sums, cells: Cells): Comparison => {
    const result: Comparison = { rows: now.rows - start.rows, confirmed: 0, differences: [] };
    const label = cells.findIndex((text) => text && !parseDisplayedAmount(text));
    for (const [i, column] of columns.entries()) {
      const text = cells[i] ?? '';
      const stated = parseDisplayedAmount(text);
      const isFigure =
        stated !== undefined || (i > label && /\d|^#|formula/.test(text) && isAmountColumn(column));
      if (!isSummed[i] || (i < label && !isAmountColumn(column)) || !isFigure) continue;
      const summed = subtractAmounts(now.amounts[i] ?? zeroAmount, start.amounts[i] ?? zeroAmount);
      if (stated && agrees(stated, summed)) result.confirmed += stated.units === 0n ? 0 : 1;
      else if (isAmountColumn(column) || text !== String(result.rows))
        result.differences.push({ column, stated: text, summed: amountText(summed) });
    }
    return result;
  };

  return {
    above: (): Cells => above,
    add: (cells: Cells): void => {
      const amounts = cells.map((text, i) => {
        if (text && text !== above[i]) groups[i] = now;
        const amount = isSummed[i] && text ? parseDisplayedAmount(text) : undefined;
        return amount ? addAmounts(now.amounts[i] ?? zeroAmount, amount) : now.amounts[i];
      });
      now = { rows: now.rows + 1, amounts };
      above = cells;
    },
    /** Returns the range of rows that agrees with this total, or else the likeliest one. */
    compare: (cells: Cells): Comparison => {
      const isSubtotal = cells.some((text) => /小\s*计|sub-?total/i.test(text ?? ''));
      const earlier = starts
        .slice(-maxStarts)
        .filter(({ rows }) => rows < now.rows)
        .reverse();
      const grouped = isSubtotal ? groups.filter(({ rows }) => rows < now.rows - 1) : [];
      const start = [...earlier, nothing, ...grouped].find(
        (one) => since(one, cells).differences.length === 0,
      );
      return since(start ?? (isSubtotal ? earlier[0] : undefined) ?? nothing, cells);
    },
    endGroup: (): void => void starts.push(now),
  };
};
