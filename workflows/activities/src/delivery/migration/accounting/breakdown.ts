/** Breaks an equal total down by customer, or by warehouse, item and lot. The target's side is read back from the target. */

import {
  groupsOfWritten,
  hasCorrections,
  type Written,
} from '@perennial/connectors/database/accounting/target';
import { readIdMap } from '@perennial/connectors/database/mapping/id-map';
import { aggregateRows } from '@perennial/connectors/database/query/aggregate';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import {
  breakdownOf,
  type GroupColumn,
  nameSourceOf,
} from '@perennial/domain/delivery/migration/reconciliation/breakdown';
import { significantDecimals } from '@perennial/domain/delivery/migration/reconciliation/explain';
import type { Origin } from '@perennial/domain/delivery/migration/reconciliation/origins';
import type { ReportTotal } from '@perennial/domain/delivery/migration/report/rules';
import {
  compareTotal,
  type MeasuredTotal,
  maxTotalRows,
} from '@perennial/domain/delivery/migration/report/totals';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import {
  amountText,
  multiplyAmounts,
  parseAmount,
  roundAmount,
  zeroAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import { loadTargetLookups } from '../mapping/target-lookups.ts';
import { tablePlanOf } from '../open-table.ts';
import type { OpenRun } from '../run-context.ts';
import type { CountedRun } from './context.ts';

const { signal } = new AbortController();

/** What the target holds for each of the source's codes. Empty if it holds the codes themselves. */
const targetValuesOf = async (
  run: OpenRun,
  entry: TablePlan,
  { ids: name, lookup, map = {} }: GroupColumn,
): Promise<[string, string | null][]> => {
  if (lookup !== undefined) return [...((await loadTargetLookups(run, entry)).get(lookup) ?? [])];
  if (name === undefined) return Object.entries(map);
  const ids = await readIdMap(run.target, { run: run.run, name, table: tablePlanOf(run.plan, name).to });
  return [...(ids ?? [])].map(([key, id]) => [String(JSON.parse(key)), id]);
};

/** Lookups may ignore case and padding, and a numeric column drops leading zeros. */
const comparable = (code: Field | undefined): string =>
  typeof code === 'string'
    ? code
        .trim()
        .toLowerCase()
        .replace(/^0+(?=\d+$)/, '')
    : '';

const namesOf = async (
  { run, plan, source, rows }: CountedRun,
  column: GroupColumn,
): Promise<Map<string, Field | undefined>> => {
  const readable = source.tables.filter(({ name }) =>
    rows.some((one) => one.table === name && one.rows <= maxTotalRows),
  );
  const names = nameSourceOf(plan, readable, column);
  if (!names) return new Map();
  const pairs = await aggregateRows(
    run.source,
    { from: names.table, groupBy: [names.code, names.name], sum: [] },
    signal,
  );
  return new Map(pairs.flatMap(([code, name]) => (name ? [[comparable(code), name] as const] : [])));
};

type Label = (value: Field | undefined) => string | null;

/** Gives a group one label on both sides: the source's codes with their names. Codes that the plan merges share it. */
const labelsOf = async (
  counted: CountedRun,
  entry: TablePlan,
  column: GroupColumn,
  codes: readonly (Field | undefined)[],
): Promise<{ source: Label; target: Label }> => {
  const mapped = await targetValuesOf(counted.run, entry, column);
  const inTarget = new Map(mapped.map(([code, value]) => [comparable(code), value]));
  const names = await namesOf(counted, column);
  const targetCode = (code: Field | undefined): string => comparable(inTarget.get(comparable(code)) ?? code);
  const spellings = new Map(codes.map((code) => [comparable(code), code]));
  const groups = Map.groupBy(
    [...spellings.values()].filter((code) => typeof code === 'string'),
    targetCode,
  );
  const named = (code: string): string => {
    const name = names.get(comparable(code));
    return typeof name === 'string' && name !== code ? `${code} ${name}` : code;
  };
  const labelOf = (key: string): string | undefined => groups.get(key)?.map(named).join(', ');
  return {
    source: (code) => labelOf(targetCode(code)) ?? null,
    target: (value) => labelOf(comparable(value)) ?? (typeof value === 'string' ? value : null),
  };
};

export const withBreakdown = async (
  counted: CountedRun,
  { total, result }: MeasuredTotal,
  { entry, origin, written }: { entry: TablePlan; origin: Origin; written: Written },
): Promise<ReportTotal> => {
  const { run, plan, rows } = counted;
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
  const labels: Awaited<ReturnType<typeof labelsOf>>[] = [];
  for (const [i, column] of columns.entries())
    labels.push(
      await labelsOf(
        counted,
        entry,
        column,
        source.map((row) => row[i]),
      ),
    );
  const factors = {
    source: parseAmount(origin.factor ?? '1') ?? zeroAmount,
    target: { units: 1n, scale: 0 },
  };
  const lineOf = (side: 'source' | 'target', row: readonly Field[]): (string | null)[] => [
    ...labels.map((label, i) => label[side](row[i])),
    amountText(
      roundAmount(
        multiplyAmounts(parseAmount(String(row.at(-1))) ?? zeroAmount, factors[side]),
        significantDecimals,
      ),
    ),
  ];
  const {
    verdict,
    groups,
    differing,
    rows: lines,
  } = compareTotal(total, {
    source: source.filter((row) => row.at(-1) !== null).map((row) => lineOf('source', row)),
    target: target.map((row) => lineOf('target', row)),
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
