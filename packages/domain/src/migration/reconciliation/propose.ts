/** Proposes a total for each column of quantities or money. Its source side reads one table, without the mapping. */
import { tokensOf } from '../../sql/tokens.ts';
import { columnOf, tableOf } from '../check/find.ts';
import { planName } from '../draft/plan-name.ts';
import {
  type ColumnTotal,
  isColumnTotal,
  maxTotals,
  type Plan,
  type TablePlan,
  type Total,
} from '../plan/rules.ts';
import { tablesIn, tokensIn } from '../query/tables.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { isAmountName, isFractional, isNotAdditive, isNumeric } from './amount-names.ts';
import { originsOf } from './origins.ts';

type Mapping = Pick<Plan, 'tables' | 'queries' | 'verify'>;

/** Every row becomes one row, so the full comparison already covers its amounts. */
export const isWholeCopy = (
  { queries = [] }: Mapping,
  { from, where, merge, mergeOn, columns }: TablePlan,
): boolean =>
  !(where || merge || mergeOn || queries.some(({ name }) => name === from)) &&
  columns.every(({ value }) => 'from' in value);

/** Whether a total in SQL compares this column with one source table. */
const coversColumn = (
  { source: from, target: to }: Total,
  names: readonly string[],
  source: SchemaInfo,
): boolean => {
  const named = typeof to === 'string' ? tokensOf('postgresql', to).flatMap(({ path }) => path) : [];
  if (!names.every((name) => named.includes(name.split('.').at(-1) ?? ''))) return false;
  return typeof from !== 'string' || tablesIn(source, tokensIn(source, from)).length === 1;
};

/** Each total costs a scan on both sides, also inside the freeze. */
const maxOfWholeCopies = 20;

/** `plan` is expanded. `totals` begins with its own. */
export const proposeTotals = (
  plan: Mapping,
  source: SchemaInfo,
  target: SchemaInfo,
): { totals: Total[]; untotalled: ColumnTotal['target'][] } => {
  const totals = [...(plan.verify.totals ?? [])];
  const written = new Set(totals.filter(isColumnTotal).map(({ target: to }) => `${to.table}.${to.column}`));
  const untotalled: ColumnTotal['target'][] = [];
  const { whole = [], mapped = [] } = Object.groupBy(plan.tables, (one) =>
    isWholeCopy(plan, one) ? 'whole' : 'mapped',
  );
  for (const [i, entry] of [...mapped, ...whole].entries()) {
    const [table, isMapped] = [tableOf(target, entry.to), i < mapped.length];
    for (const mapping of entry.columns) {
      const column = table && columnOf(table, mapping.to);
      if (!column || !isNumeric(column) || written.has(`${entry.name}.${column.name}`)) continue;
      const origins = originsOf({ plan, source }, entry, mapping);
      const names = [column.name, ...origins.map((one) => one.column)];
      const isAmount =
        origins.some(({ isSum, isMergedBySum, factor }) => isSum || isMergedBySum || factor) ||
        names.some(isAmountName) ||
        (isMapped && isFractional(column) && !names.some(isNotAdditive));
      const [origin] = origins;
      const isQueried = 'from' in mapping.value;
      if (!isAmount || table.primaryKey.includes(column.name) || !(origin || isQueried)) continue;
      if (!origin || origins.length > 1 || totals.length >= (isMapped ? maxTotals : maxOfWholeCopies)) {
        if (isMapped && !totals.some((one) => coversColumn(one, [entry.to, column.name], source)))
          untotalled.push({ table: entry.name, column: column.name });
        continue;
      }
      const name = `${origin.table} ${origin.column}`;
      const title = totals.some((one) => one.title.en === name) ? `${name} (${entry.name})` : name;
      totals.push({
        id: planName(`${entry.name}-${column.name}`, new Set(totals.map(({ id }) => id))),
        title: { zh: title, en: title },
        source: { from: origin.table, groupBy: [], sum: [origin.column] },
        target: { table: entry.name, column: column.name },
      } satisfies ColumnTotal);
    }
  }
  return { totals, untotalled };
};
