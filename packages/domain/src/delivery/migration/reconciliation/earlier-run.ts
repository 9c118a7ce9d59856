/** Judges what an earlier release has measured by the list of amounts, for a run that can no longer be measured. */

import { isColumnTotal, type Plan, type Total } from '../plan/rules.ts';
import type { ReportTotal } from '../report/rules.ts';
import type { MeasuredTotal } from '../report/totals.ts';
import type { Mapping } from './amount-columns.ts';
import { judgeAccounting } from './checks.ts';
import { proposeTotals } from './propose.ts';
import type { Accounting } from './rules.ts';

/** Entries that divide a table share one stored total, which has a row for each of them. */
const isResultOf = (total: Total, { id, into = '', rows }: ReportTotal): boolean =>
  id === total.id ||
  (isColumnTotal(total) &&
    into.split(', ').some((name) => name.endsWith(`.${total.target.column}`)) &&
    rows.some(({ group }) => group[0] === total.target.table));

export const limitsOfEarlierRun = (
  mapping: Mapping & { plan: Plan },
  accounting: Accounting | undefined,
  results: readonly ReportTotal[],
): Accounting['limits'] => {
  const totals = proposeTotals(mapping).flatMap((total): MeasuredTotal | [] => {
    const result = results.find((one) => isResultOf(total, one));
    return result ? { total, result } : [];
  });
  const { rows = [], values = [], leftOut = [], limits: stored = [] } = accounting ?? {};
  const facts = { ...mapping, rows, values, leftOut, totals, isSourceLive: false, isEarlierRun: true };
  const all = [...stored, ...judgeAccounting(facts).limits];
  return [...new Map(all.map((limit) => [limit.evidence, limit])).values()];
};
