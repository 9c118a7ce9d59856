/** Sums a report's rows, and compares its subtotals and totals with them. */
import {
  type Amount,
  addAmounts,
  amountText,
  parseDisplayedAmount,
  subtractAmounts,
  zeroAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import { isAmountColumn, isCodeColumn, isRatioColumn } from './column-meaning.ts';

type Cells = readonly (string | null)[];
/** The sums of the first `rows` rows. */
type Sums = { rows: number; amounts: readonly (Amount | undefined)[] };
/** `rough` has the amounts in floating point. */
type Start = Sums & { rough: readonly number[] };
/** A cell of a total that should be a sum. `stated` is undefined if it is not a number. */
type Figure = { i: number; column: string; text: string; stated: Amount | undefined; mayBeCount: boolean };
type Difference = { column: string; stated: string; summed: string };
type Comparison = { rows: number; confirmed: number; differences: Difference[] };

const nothing: Sums = { rows: 0, amounts: [] };
/** Bounds the search for a wrong subtotal's start. */
const maxStarts = 2_000;

const roughly = (amount = zeroAmount): number => Number(amountText(amount));

/** Spreadsheets add in floating point, and reports round a total to its decimals. */
const agrees = (stated: Amount, summed: Amount): boolean => {
  const size = (amount: Amount): number => Math.abs(roughly(amount));
  const rounding = 0.5 * 10 ** -Math.max(2, stated.scale);
  const noise = Math.min(0.001, 1e-9 + size(stated) * 1e-13);
  return size(subtractAmounts(stated, summed)) <= (stated.scale >= 2 ? Math.max(rounding, noise) : noise);
};

export const runningTotals = (columns: readonly string[], isSumming: boolean) => {
  const isSummed = columns.map((name) => !isRatioColumn(name) && !isCodeColumn(name) && name !== '序号');
  const isAmount = columns.map(isAmountColumn);
  let now = nothing;
  let above: Cells = [];
  /** A total begins at the top or after an earlier total. */
  const starts: Start[] = [];
  /** Where each column's value last changed. Some reports give a group of one row no subtotal. */
  const groups: Sums[] = [];

  const figuresIn = (cells: Cells): Figure[] => {
    const label = cells.findIndex((text) => text && !parseDisplayedAmount(text));
    return columns.flatMap((column, i) => {
      const text = cells[i] ?? '';
      const stated = parseDisplayedAmount(text);
      const isFigure = stated !== undefined || (i > label && /\d|^#|formula/.test(text) && isAmount[i]);
      if (!isSummed[i] || (i < label && !isAmount[i]) || !isFigure) return [];
      return { i, column, text, stated, mayBeCount: !isAmount[i] };
    });
  };

  const since = (start: Sums, figures: readonly Figure[]): Comparison => {
    const result: Comparison = { rows: now.rows - start.rows, confirmed: 0, differences: [] };
    for (const { i, column, text, stated, mayBeCount } of figures) {
      const summed = subtractAmounts(now.amounts[i] ?? zeroAmount, start.amounts[i] ?? zeroAmount);
      if (stated && agrees(stated, summed)) result.confirmed += stated.units === 0n ? 0 : 1;
      else if (!mayBeCount || text !== String(result.rows))
        result.differences.push({ column, stated: text, summed: amountText(summed) });
    }
    return result;
  };

  /** Rules out most starts cheaply, and never a right one. Exact arithmetic for each would be slow for wrong totals. */
  const nearStarts = (all: readonly Start[], figures: readonly Figure[]): readonly Start[] =>
    figures.reduce((near, { i, stated, mayBeCount }) => {
      if (!stated) return [];
      const [figure, sum] = [roughly(stated), roughly(now.amounts[i])];
      const tolerance = 0.01 + 1e-12 * (Math.abs(figure) + Math.abs(sum));
      return near.filter(
        ({ rows, rough }) =>
          Math.abs(sum - (rough[i] ?? 0) - figure) <= tolerance || (mayBeCount && figure === now.rows - rows),
      );
    }, all);

  return {
    above: (): Cells => above,
    add: (cells: Cells): void => {
      const amounts = (isSumming ? cells : []).map((text, i) => {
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
      const figures = figuresIn(cells);
      const start = [...nearStarts(earlier, figures), nothing, ...grouped].find(
        (one) => since(one, figures).differences.length === 0,
      );
      return since(start ?? (isSubtotal ? earlier[0] : undefined) ?? nothing, figures);
    },
    endGroup: (): void => void starts.push({ ...now, rough: now.amounts.map((amount) => roughly(amount)) }),
  };
};
