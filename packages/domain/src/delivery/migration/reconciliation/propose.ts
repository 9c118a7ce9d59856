/** Proposes a total for each column of quantities or money. Its source side reads one table, without the mapping. */
import { planName } from '../draft/plan-name.ts';
import { type ColumnTotal, isColumnTotal, maxTotals, type Total } from '../plan/rules.ts';
import { type AmountColumn, amountColumnsOf, isWholeCopy, type Mapping } from './amount-columns.ts';
import type { SourceColumn } from './origins.ts';

/** Each total costs a scan on both sides, also inside the freeze. */
const maxOfWholeCopies = 20;

/** Whether this total compares the source column with the target column. */
export const isTotalOf = (total: Total, from: SourceColumn, { entry, mapping }: AmountColumn): boolean =>
  isColumnTotal(total) &&
  total.target.table === entry.name &&
  total.target.column === mapping.to &&
  total.source.from === from.table &&
  total.source.sum[0] === from.column;

/** The plan's own totals come first. One that sums a view is moved to the table behind it, since the view may be wrong. */
export const proposeTotals = (of: Mapping): Total[] => {
  const totals = [...(of.plan.verify.totals ?? [])];
  const { whole = [], mapped = [] } = Object.groupBy(of.plan.tables, (entry) =>
    isWholeCopy(of, entry) ? 'whole' : 'mapped',
  );
  const propose = (amount: AmountColumn, limit: number): void => {
    const { entry, mapping, origins } = amount;
    const [origin, second] = origins;
    if (!origin || second || totals.some((total) => isTotalOf(total, origin, amount))) return;
    const sides: Pick<ColumnTotal, 'source' | 'target'> = {
      source: { from: origin.table, groupBy: [], sum: [origin.column] },
      target: { table: entry.name, column: mapping.to },
    };
    const ofView = totals.find((total) => origin.views?.some((view) => isTotalOf(total, view, amount)));
    if (ofView) totals[totals.indexOf(ofView)] = { ...ofView, ...sides };
    else if (totals.length < limit) {
      const name = `${origin.table} ${origin.column}`;
      const title = totals.some((one) => one.title.en === name) ? `${name} (${entry.name})` : name;
      const id = planName(`${entry.name}-${mapping.to}`, new Set(totals.map((one) => one.id)));
      totals.push({ id, title: { zh: title, en: title }, ...sides });
    }
  };
  for (const amount of mapped.flatMap((entry) => amountColumnsOf(of, entry))) propose(amount, maxTotals);
  for (const amount of whole.flatMap((entry) => amountColumnsOf(of, entry)))
    propose(amount, maxOfWholeCopies);
  return totals;
};
