/** Measures a column total, and each cause of its difference. */

import { deviationsOf, sumOfTable } from '@perennial/connectors/database/accounting/source';
import {
  sumOfCorrections,
  sumOfWritten,
  sumsInQuarantine,
} from '@perennial/connectors/database/accounting/target';
import { columnOf } from '@perennial/domain/delivery/migration/check/find';
import { allExpressions } from '@perennial/domain/delivery/migration/expression/lookup';
import type { ColumnTotal, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { isShared } from '@perennial/domain/delivery/migration/plan/shared-tables';
import {
  explainInYuan,
  explainTotal,
  significantDecimals,
  type TotalFacts,
} from '@perennial/domain/delivery/migration/reconciliation/explain';
import {
  type Origin,
  originsOf,
  type SourceColumn,
} from '@perennial/domain/delivery/migration/reconciliation/origins';
import { type ColumnSum, causes } from '@perennial/domain/delivery/migration/reconciliation/rules';
import { usesOf } from '@perennial/domain/delivery/migration/reconciliation/uses';
import type { ReportTotal } from '@perennial/domain/delivery/migration/report/rules';
import type { ColumnInfo, TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import {
  type Amount,
  addAmounts,
  amountText,
  parseDisplayedAmount,
  roundAmount,
  subtractAmounts,
  zeroAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { shareOf } from '../mapping/shared-tables.ts';
import { infoOf, openTable, tablePlanOf } from '../open-table.ts';
import { withBreakdown } from './breakdown.ts';
import type { CountedRun } from './context.ts';
import { scanEntry } from './scan-entry.ts';

type Causes = TotalFacts['measured'];

const columnIn = (table: TableInfo, name = ''): ColumnInfo => {
  const column = columnOf(table, name);
  if (!column) throw new CodedError(msg('plan.noColumn', { table: table.name, column: name }));
  return column;
};

const quarantineCauses = async (run: CountedRun['run'], name: string, column: string): Promise<Causes> => {
  const { held, isCorrected } = await sumsInQuarantine(run.target, { run: run.run, name, column });
  if (!isCorrected) return { held };
  const { spec } = await openTable(run, name);
  return { held, corrected: await sumOfCorrections({ ...run, name, spec }, column) };
};

/** The sum of the rows that `mergeOn` leaves out, as a negative amount. */
const mergedAway = async ({ run }: CountedRun, entry: TablePlan, column: string): Promise<Amount> => {
  let sum = zeroAmount;
  await scanEntry(run, entry.name, ({ outcome, field }) => {
    const text = outcome === 'merged' ? field(column) : null;
    if (typeof text === 'string') sum = subtractAmounts(sum, parseDisplayedAmount(text) ?? zeroAmount);
  });
  return sum;
};

/** What the filters and joins on one table or view add to its column's sum. Undefined if its rows cannot be traced. */
const sqlCauses = async (
  context: CountedRun,
  entry: TablePlan,
  { table, column }: SourceColumn,
): Promise<Causes | undefined> => {
  const { sql, rows, source } = context;
  const [use, twin] = usesOf(entry, context, sql).filter(
    (one) => one.table === table && !one.lookup && (one.traced || one.role !== 'reference'),
  );
  const account = rows.find((one) => one.entry === entry.name && one.table === table);
  if (!use || twin || use.role === 'untraced' || account?.failure) return undefined;
  // Tracing is the costly part, and most tables have no row to explain.
  const deviates = account?.filtered || account?.dropped || account?.repeated || use.mayRepeat;
  if (!use.traced || !deviates) return {};
  const found = await deviationsOf(sql, use.traced, columnIn(infoOf(source.tables, table, 'source'), column));
  return Object.fromEntries(Object.entries(found).map(([cause, { amount }]) => [cause, amount]));
};

const sumOfCauses = (parts: readonly Causes[]): Causes =>
  Object.fromEntries(
    causes.map((cause) => [
      cause,
      parts.map((part) => part[cause] ?? zeroAmount).reduce(addAmounts, zeroAmount),
    ]),
  );

/** Measures each step of an amount's way: its table, the views over it, the lookup, the quarantine and the merge. */
const causesOf = async (
  context: CountedRun,
  entry: TablePlan,
  origin: Origin,
): Promise<Pick<TotalFacts, 'measured' | 'otherwise' | 'factor'>> => {
  const { run, plan, ledger, lookups, mayDrift } = context;
  const { lookup, read, factor, isPlain, isMergedBySum, views = [] } = origin;
  const steps: (Causes | undefined)[] = lookup ? [lookups(entry, lookup)?.causes] : [];
  for (const step of isPlain ? [origin, ...views] : [origin])
    if (step.table !== lookup?.table) steps.push(await sqlCauses(context, entry, step));
  if (!steps.every((step) => step !== undefined)) return { measured: {}, otherwise: 'computed' };
  if (read) steps.push(await quarantineCauses(run, entry.name, read));
  // A formula may give a repeated row any weight.
  if (!isPlain)
    return { measured: { ...sumOfCauses(steps), repeated: zeroAmount }, factor, otherwise: 'computed' };
  const merges = ledger(entry.name).merged > 0 && !isMergedBySum;
  if (merges && read) steps.push({ merged: await mergedAway(context, entry, read) });
  const measured = sumOfCauses(steps);
  // Rows may also have been merged into those of another entry.
  if (merges && isShared(plan, entry.to)) return { measured, factor, otherwise: 'computed' };
  return { measured, factor, otherwise: mayDrift ? 'live' : 'unexplained' };
};

const writtenTo = async ({ run }: CountedRun, { table, column }: ColumnTotal['target']) => {
  const entry = tablePlanOf(run.plan, table);
  const to = columnIn(infoOf((await run.targetInfo()).tables, entry.to, 'target'), column);
  const shared = await shareOf(run, entry.name, entry.to);
  const written = { schema: run.schema, table: entry.to, column: to, shared };
  return { entry, to, written, sum: await sumOfWritten(run.target, written) };
};

export const sumsWritten = async (
  context: CountedRun,
  columns: readonly ColumnTotal['target'][],
): Promise<ColumnSum[]> => {
  const sums: ColumnSum[] = [];
  for (const column of columns) {
    const { entry, to, sum = zeroAmount } = await writtenTo(context, column);
    sums.push({
      table: entry.to,
      column: to.name,
      amount: amountText(roundAmount(sum, significantDecimals)),
    });
  }
  return sums;
};

/** The relative precision of a single-precision float's text. */
const floatError = 1e-6;

export const measureColumnTotal = async (
  counted: CountedRun,
  total: ColumnTotal,
  breaksDown: boolean,
): Promise<ReportTotal> => {
  const { sql, ledger } = counted;
  const table = infoOf(counted.source.tables, total.source.from, 'source');
  // A total that sums a view starts there.
  const context = table.view ? { ...counted, views: undefined } : counted;
  const from = columnIn(table, total.source.sum[0]);
  const sides = [sumOfTable(sql, table, from), writtenTo(counted, total.target)] as const;
  // If one side fails, the other's session must be free again for the next total.
  await Promise.allSettled(sides);
  const [source, { entry, to, written, sum: target }] = await Promise.all(sides);

  const mapping = entry.columns.find((one) => one.to === to.name);
  const origin = (mapping ? originsOf(context, entry, mapping) : []).find(
    (one) => one.table === table.name && one.column === from.name,
  );
  const scales = [
    mapping?.lossy === undefined ? undefined : to.kind === 'integer' ? 0 : to.scale,
    ...allExpressions(mapping ? [mapping.value] : []).map((one) =>
      'convert' in one ? one.convert.scale : undefined,
    ),
  ];
  const perRow = scales.reduce<number>(
    (sum, scale) => sum + (scale === undefined ? 0 : 0.5 / 10 ** scale),
    0,
  );
  const isFloat = [from.kind, to.kind].includes('float');
  const size = Math.abs(Number(amountText(source ?? zeroAmount))) + 1;
  const found: Awaited<ReturnType<typeof causesOf>> = origin
    ? await causesOf(context, entry, origin)
    : { measured: {}, otherwise: 'unexplained' };
  const facts = {
    source,
    target,
    isInexact: context.source.engine === 'files' || isFloat,
    rounding: perRow * ledger(entry.name).read + (isFloat ? size * floatError : 0),
    ...found,
  };
  const isSheetUnit = table.sheet?.units?.some(
    (one) => one.column === from.name && one.factor === found.factor,
  );
  const result = isSheetUnit ? explainInYuan(total, facts) : explainTotal(total, facts);
  const named = { ...result, into: `${entry.to}.${to.name}` };
  const isEqual = result.verdict === 'passed' && result.differing === 0;
  return breaksDown && isEqual && origin
    ? withBreakdown(context, { total, result: named }, { entry, origin, written })
    : named;
};
