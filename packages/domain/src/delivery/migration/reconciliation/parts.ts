/** Entries that divide one source table between them are shown as one total, since none of them has lost the others' rows. */

import { asEvidence, msg } from '@perennial/messages/message';
import { isColumnTotal } from '../plan/rules.ts';
import type { ReportTotal } from '../report/rules.ts';
import type { MeasuredTotal } from '../report/totals.ts';
import { lineOf } from '../report/totals.ts';
import {
  type Amount,
  addAmounts,
  amountText,
  parseAmount,
  subtractAmounts,
  zeroAmount,
} from '../value/amount.ts';
import { verdictOf } from '../verdict/rules.ts';
import { type Explanation, isPart, type RowAccount } from './rules.ts';

const sumOf = (texts: readonly (string | null | undefined)[]): Amount =>
  texts.map((text) => parseAmount(text ?? '') ?? zeroAmount).reduce(addAmounts, zeroAmount);

const isFilter = ({ cause }: Explanation): boolean => cause === 'filtered' || cause === 'filteredNull';

const combined = (first: ReportTotal, parts: readonly MeasuredTotal[], title: string): ReportTotal => {
  const results = parts.map(({ result }) => result);
  const rows = parts.map(({ total, result: { sum, explained = [] } }) => ({
    group: [isColumnTotal(total) ? total.target.table : total.id],
    ...lineOf({
      source: sumOf([sum?.source, ...explained.filter(isFilter).map(({ amount }) => amount)]),
      target: sumOf([sum?.target]),
    }),
  }));
  const source = sumOf([first.sum?.source]);
  const gap = subtractAmounts(sumOf(rows.map((row) => row.source)), source);
  const explained = results.flatMap((one) => one.explained ?? []).filter((one) => !isFilter(one));
  if (gap.units !== 0n)
    explained.unshift({ cause: gap.units > 0n ? 'repeated' : 'filtered', amount: amountText(gap) });
  const counts = { groups: rows.length, differing: Number(explained.length > 0) };
  return {
    id: first.id,
    zh: title,
    en: title,
    verdict: verdictOf(results),
    ...asEvidence(msg('accounting.parts', { count: rows.length })),
    ...counts,
    rows,
    sum: lineOf({ source, target: sumOf(rows.map((row) => row.target)) }),
    explained,
    into: [...new Set(results.map(({ into }) => into))].join(', '),
  };
};

export const combineParts = (
  totals: readonly MeasuredTotal[],
  rows: readonly RowAccount[],
): ReportTotal[] => {
  const groups = Map.groupBy(totals, ({ total, result }) => {
    if (!isColumnTotal(total) || !result.sum) return total;
    const { source, target } = total;
    const account = rows.find(({ entry, table }) => entry === target.table && table === source.from);
    return account && ((account.repeated && account.filter) || isPart(account, rows))
      ? `${source.from} ${source.sum[0]}`
      : total;
  });
  return [...groups].flatMap(([title, parts]) => {
    const [first, second] = parts;
    const entries = new Set(parts.map(({ total }) => isColumnTotal(total) && total.target.table));
    return first && second && entries.size === parts.length
      ? combined(first.result, parts, String(title))
      : parts.map(({ result }) => result);
  });
};
