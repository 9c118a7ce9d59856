/** Lists the target columns that a plan fills with quantities or money, each with the source columns behind it. */
import { columnOf, tableOf } from '../check/find.ts';
import type { ColumnPlan, Plan, TablePlan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { isFractional, isNotAdditive, isNumeric } from './amount-names.ts';
import { isAmountMapping, type Origin, originsOf, type Sources } from './origins.ts';

/** `plan` is expanded. */
export type Mapping = Omit<Sources, 'plan'> & {
  plan: Pick<Plan, 'tables' | 'queries' | 'verify'>;
  target: SchemaInfo;
};

export type AmountColumn = {
  entry: TablePlan;
  mapping: ColumnPlan;
  /** Empty if a query or view fills it from something that cannot be traced. */
  origins: Origin[];
  /** Only its type suggests an amount. It may as well be an attribute, such as a weight. */
  isGuess: boolean;
};

/** Every row becomes one row, so the full comparison already covers its amounts. */
export const isWholeCopy = (
  { plan, source }: Sources,
  { from, where, merge, mergeOn, columns }: TablePlan,
): boolean =>
  !(where || merge || mergeOn || plan.queries?.some(({ name }) => name === from)) &&
  !tableOf(source, from)?.view &&
  columns.every(({ value }) => 'from' in value);

export const amountColumnsOf = (of: Mapping, entry: TablePlan): AmountColumn[] => {
  const table = tableOf(of.target, entry.to);
  const isWhole = isWholeCopy(of, entry);
  return entry.columns.flatMap((mapping): AmountColumn | [] => {
    const column = table && columnOf(table, mapping.to);
    if (!column || !isNumeric(column) || table.primaryKey.includes(column.name)) return [];
    const origins = originsOf(of, entry, mapping);
    if (origins.length === 0 && !('from' in mapping.value || 'lookup' in mapping.value)) return [];
    if (isAmountMapping(column.name, origins)) return { entry, mapping, origins, isGuess: false };
    const mayBeAmount =
      !isWhole &&
      isFractional(column) &&
      !('lookup' in mapping.value || origins.some(({ lookup }) => lookup)) &&
      ![column.name, ...origins.map((one) => one.column)].some(isNotAdditive);
    return mayBeAmount ? { entry, mapping, origins, isGuess: true } : [];
  });
};
