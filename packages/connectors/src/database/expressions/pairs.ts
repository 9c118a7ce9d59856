/** The columns of a table that the plan maps one to one, through which expressions can be compared. */
import { columnOf } from '@perennial/domain/delivery/migration/check/find';
import { columnsRead } from '@perennial/domain/delivery/migration/check/reads';
import { UnusablePlan } from '@perennial/domain/delivery/migration/expression/cell';
import { allExpressions } from '@perennial/domain/delivery/migration/expression/lookup';
import type { ColumnPlan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { mapperOf, type TableMapper } from '@perennial/domain/delivery/migration/row/mapper';
import type { ColumnInfo, TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { canonicalOf } from '@perennial/domain/delivery/migration/value/canonical';
import { jsonValue } from '@perennial/domain/delivery/migration/value/json';
import { Trace } from '@perennial/domain/delivery/migration/value/trace';
import type { Result, Value } from './port.ts';

export type MappedTable = { plan: TablePlan; from: TableInfo; to: TableInfo; timeZone?: string | undefined };

export type Pair = {
  plan: ColumnPlan;
  from: ColumnInfo;
  to: ColumnInfo;
  /** What the load makes of a source value. Undefined if it would be quarantined. */
  convert: (value: Value, timeZone?: string) => Result;
};

/** Operations that need nothing but the row. */
const selfContained = [
  'from',
  'constant',
  'concat',
  'coalesce',
  'part',
  'replace',
  'codes',
  'convert',
  'date',
  'when',
];

const pairOf = (
  { plan: whole, from: source, to: target, timeZone }: MappedTable,
  plan: ColumnPlan,
): Pair[] => {
  const table: TablePlan = {
    name: whole.name,
    from: whole.from,
    to: whole.to,
    upsertKey: [],
    columns: [{ ...plan, rules: plan.rules?.filter(({ action }) => action === 'fix') ?? [] }],
    rules: whole.rules?.filter(({ action }) => action === 'fix') ?? [],
  };
  const [name = '', second] = columnsRead(table);
  const [from, to] = [columnOf(source, name), columnOf(target, plan.to)];
  const isSelfContained = allExpressions([plan.value]).every((one) =>
    selfContained.some((operation) => operation in one),
  );
  if (!from || !to || second !== undefined || !isSelfContained) return [];
  const mappers = new Map<string | undefined, TableMapper>();
  const convert: Pair['convert'] = (value, zone = timeZone) => {
    try {
      const mapper = mappers.get(zone) ?? mapperOf({ table, source, targets: [target], timeZone: zone });
      mappers.set(zone, mapper);
      const outcome = mapper.map([value]);
      return outcome.kind === 'written' ? outcome.row[0] : undefined;
    } catch (error) {
      // The check of the plan reports this.
      if (error instanceof UnusablePlan) return undefined;
      throw error;
    }
  };
  return [{ plan, from, to, convert }];
};

/** A plan of version 1 does not map generated columns, so those are paired by name. */
export const pairsOf = (table: MappedTable): Pair[] => {
  const { columns } = table.plan;
  const unmapped = table.to.columns.filter(
    ({ name, generated }) => generated && columns.every(({ to }) => to !== name),
  );
  return [...columns, ...unmapped.map(({ name }) => ({ to: name, value: { from: name } }))].flatMap((plan) =>
    pairOf(table, plan),
  );
};

/** Whether the target's result equals the converted result of the source. */
export const isSameValue = ({ from, to }: Pair, expected: Result, actual: Result): boolean => {
  if (expected === undefined || actual === undefined) return false;
  if (expected === actual || expected === null || actual === null) return expected === actual;
  if (/^(float|real)\b/.test(from.type)) return Math.fround(Number(expected)) === Math.fround(Number(actual));
  // A decimal is also JSON, and 1.50 equals 1.5.
  if ((to.kind === 'json' || to.kind === 'decimal') && jsonValue(expected) === jsonValue(actual)) return true;
  return expected === canonicalOf(to, { clock: undefined, lossy: false })(actual, new Trace());
};
