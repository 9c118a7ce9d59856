/** Breaks an equal total down by customer or by lot. The target's side is read back from the target. */

import {
  groupsOfWritten,
  hasCorrections,
  type Written,
} from '@perennial/connectors/database/accounting/target';
import { readIdMap } from '@perennial/connectors/database/mapping/id-map';
import { aggregateRows } from '@perennial/connectors/database/query/aggregate';
import type { TablePlan } from '@perennial/domain/migration/plan/rules';
import { breakdownOf, type GroupColumn } from '@perennial/domain/migration/reconciliation/breakdown';
import { significantDecimals } from '@perennial/domain/migration/reconciliation/explain';
import type { Origin } from '@perennial/domain/migration/reconciliation/origins';
import type { ReportTotal } from '@perennial/domain/migration/report/rules';
import type { MeasuredTotal } from '@perennial/domain/migration/report/totals';
import { compareTotal, maxTotalRows } from '@perennial/domain/migration/report/totals';
import type { Field } from '@perennial/domain/migration/row/rules';
import { amountText, parseAmount, roundAmount, zeroAmount } from '@perennial/domain/migration/value/amount';
import { tablePlanOf } from '../open-table.ts';
import type { OpenRun } from '../run-context.ts';
import type { CountedRun } from './context.ts';

const { signal } = new AbortController();

/** The source's codes, by the new ids that the run has given them. */
const codesOf = async (
  run: OpenRun,
  { ids: name }: GroupColumn,
): Promise<Map<string, string> | undefined> => {
  if (name === undefined) return undefined;
  const ids = await readIdMap(run.target, { run: run.run, name, table: tablePlanOf(run.plan, name).to });
  return new Map([...(ids ?? [])].map(([key, id]) => [id, String(JSON.parse(key))]));
};

/** Lookups may ignore case and padding, and a numeric column drops leading zeros. */
const comparable = (code: Field | undefined): string =>
  typeof code === 'string'
    ? code
        .trim()
        .toLowerCase()
        .replace(/^0+(?=\d+$)/, '')
    : '';

export const withBreakdown = async (
  { run, plan, rows }: CountedRun,
  { total, result }: MeasuredTotal,
  { entry, origin, written }: { entry: TablePlan; origin: Origin; written: Written },
): Promise<ReportTotal> => {
  const columns = breakdownOf(plan, entry, origin);
  const isLarge = rows.some((one) => one.entry === entry.name && one.rows > maxTotalRows);
  // People may have corrected a code in the quarantine.
  if (
    columns.length === 0 ||
    isLarge ||
    (await hasCorrections(run.target, { run: run.run, name: entry.name }))
  )
    return result;
  const groupedBy = columns.map(({ from }) => from);
  const codes: (Map<string, string> | undefined)[] = [];
  for (const column of columns) codes.push(await codesOf(run, column));
  const spellings = new Map<string, (string | null)[]>();
  const lineOf = (row: readonly Field[]): (string | null)[] => {
    const group = row.slice(0, -1).map((code) => (typeof code === 'string' ? code : null));
    const key = JSON.stringify(group.map(comparable));
    if (!spellings.has(key)) spellings.set(key, group);
    const sum = roundAmount(parseAmount(String(row.at(-1))) ?? zeroAmount, significantDecimals);
    return [...(spellings.get(key) ?? group), amountText(sum)];
  };
  const source = await aggregateRows(
    run.source,
    { from: origin.table, groupBy: groupedBy, sum: [origin.column] },
    signal,
  );
  const target = await groupsOfWritten(
    run.target,
    written,
    columns.map(({ to }) => to),
  );
  const {
    verdict,
    groups,
    differing,
    rows: lines,
  } = compareTotal(total, {
    source: source.filter((row) => row.at(-1) !== null).map(lineOf),
    target: target.map((row) => lineOf(row.map((value, i) => codes[i]?.get(value ?? '') ?? value))),
  });
  if (verdict === 'inconclusive') return result;
  return {
    ...result,
    groupedBy,
    groups,
    differing,
    rows: lines,
    ...(differing > 0 && { verdict: 'inconclusive' }),
  };
};
