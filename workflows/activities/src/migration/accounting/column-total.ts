/** Measures a column total, and each cause of its difference. */

import { deviationsOf, sumOfTable } from '@perennial/connectors/database/accounting/source';
import {
  sumOfCorrections,
  sumOfWritten,
  sumsInQuarantine,
} from '@perennial/connectors/database/accounting/target';
import { columnOf } from '@perennial/domain/migration/check/find';
import { allExpressions } from '@perennial/domain/migration/expression/lookup';
import type { ColumnTotal, TablePlan } from '@perennial/domain/migration/plan/rules';
import {
  explainTotal,
  significantDecimals,
  type TotalFacts,
} from '@perennial/domain/migration/reconciliation/explain';
import { type Origin, originsOf } from '@perennial/domain/migration/reconciliation/origins';
import type { ColumnSum } from '@perennial/domain/migration/reconciliation/rules';
import { usesOf } from '@perennial/domain/migration/reconciliation/uses';
import type { ReportTotal } from '@perennial/domain/migration/report/rules';
import type { ColumnInfo, TableInfo } from '@perennial/domain/migration/schema-info/rules';
import { amountText, roundAmount, zeroAmount } from '@perennial/domain/migration/value/amount';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { shareOf } from '../mapping/shared-tables.ts';
import { infoOf, openTable, tablePlanOf } from '../open-table.ts';
import type { CountedRun } from './context.ts';

const columnIn = (table: TableInfo, name = ''): ColumnInfo => {
  const column = columnOf(table, name);
  if (!column) throw new CodedError(msg('plan.noColumn', { table: table.name, column: name }));
  return column;
};

const quarantineCauses = async (
  run: CountedRun['run'],
  name: string,
  column: string,
): Promise<TotalFacts['measured']> => {
  const { held, isCorrected } = await sumsInQuarantine(run.target, { run: run.run, name, column });
  if (!isCorrected) return { held };
  const { spec } = await openTable(run, name);
  return { held, corrected: await sumOfCorrections({ ...run, name, spec }, column) };
};

const causesOf = async (
  context: CountedRun,
  entry: TablePlan,
  origin: Origin,
  column: ColumnInfo,
): Promise<Pick<TotalFacts, 'measured' | 'otherwise' | 'factor'>> => {
  const { run, sql, ledger, rows } = context;
  const uses = usesOf(entry, context, sql).filter(
    ({ table, traced, role }) => table === origin.table && (traced || role !== 'reference'),
  );
  const [use, twin] = uses;
  if (!use || twin || use.role === 'untraced') return { measured: {}, otherwise: 'computed' };
  const account = rows.find((one) => one.entry === entry.name && one.table === use.table);
  // Tracing is the costly part, and most tables have no row to explain.
  const deviates = account?.filtered || account?.dropped || account?.repeated || use.mayRepeat;
  const found = use.traced && deviates ? Object.entries(await deviationsOf(sql, use.traced, column)) : [];
  const measured = Object.fromEntries(
    found
      .filter(([cause]) => origin.isPlain || cause !== 'repeated')
      .map(([cause, { amount }]) => [cause, amount]),
  );
  const read = use.outcome === 'copied' ? origin.column : origin.read;
  const held = read ? await quarantineCauses(run, entry.name, read) : {};
  const unknown = context.mayDrift ? 'live' : 'unexplained';
  const plain = ledger(entry.name).merged > 0 && !origin.isMergedBySum ? 'merged' : unknown;
  return {
    measured: { ...measured, ...held },
    factor: origin.factor,
    otherwise: origin.isPlain ? plain : 'computed',
  };
};

const writtenTo = async ({ run }: CountedRun, { table, column }: ColumnTotal['target']) => {
  const entry = tablePlanOf(run.plan, table);
  const to = columnIn(infoOf((await run.targetInfo()).tables, entry.to, 'target'), column);
  const shared = await shareOf(run, entry.name, entry.to);
  return {
    entry,
    to,
    sum: await sumOfWritten(run.target, { schema: run.schema, table: entry.to, column: to, shared }),
  };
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

export const measureColumnTotal = async (context: CountedRun, total: ColumnTotal): Promise<ReportTotal> => {
  const { sql, ledger } = context;
  const { entry, to, sum: target } = await writtenTo(context, total.target);
  const table = infoOf(context.source.tables, total.source.from, 'source');
  const from = columnIn(table, total.source.sum[0]);
  const source = await sumOfTable(sql, table, from);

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
  const result = explainTotal(total, {
    source,
    target,
    isInexact: context.source.engine === 'files' || isFloat,
    rounding: perRow * ledger(entry.name).read + (isFloat ? size * floatError : 0),
    ...(origin ? await causesOf(context, entry, origin, from) : { measured: {}, otherwise: 'unexplained' }),
  });
  return { ...result, into: `${entry.to}.${to.name}` };
};
