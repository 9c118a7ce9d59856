/** The mapping of one table, built from plan and schemas: source rows in, rows as the target prints them out. */

import { labelled, msg } from '@perennial/messages/message';
import { isComputed } from '../check/find.ts';
import { Cell, type Evaluate, type Scope, UnusablePlan } from '../expression/cell.ts';
import { compileExpression } from '../expression/compile.ts';
import { clockOf } from '../expression/date.ts';
import type { IdResolver } from '../expression/ids.ts';
import { lookupId } from '../expression/lookup.ts';
import type { ColumnPlan, Split, TablePlan } from '../plan/rules.ts';
import { compileConditions, compileTableFixes } from '../rule/compile.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { tableNamed } from '../schema-info/table-named.ts';
import { conversionOf } from '../value/conversion.ts';
import { sheetReaderFor } from '../value/sheet-cell.ts';
import { compileColumn, type MapColumn, Verdicts, validate } from './column-mapper.ts';
import { passingOf } from './passing.ts';
import type { ColumnSource, Notice, RowMapper, RowOutcome, SourceRow, TargetRow } from './rules.ts';
import { SourceColumns } from './source-columns.ts';

export type MapperSpec = {
  table: TablePlan;
  source: TableInfo;
  /** Tables merged with the source, by name; none unless the plan merges. */
  merged?: ReadonlyMap<string, TableInfo>;
  /** At least the table written to and those its rows are split into. */
  targets: readonly TableInfo[];
  /** By `lookupId`, then by `lookupKey`. */
  lookups?: ReadonlyMap<string, ReadonlyMap<string, string | null>>;
  targetLookups?: MapperSpec['lookups'];
  ids?: IdResolver;
  /** `convert` may round only where the column is `lossy`, and a file's amounts and dates are read as a sheet shows them. */
  isVersion3?: boolean;
  /** Zone of timestamps that carry none. */
  timeZone?: string | undefined;
  /** The source's engine. Enables copying compatible columns without mapping them. */
  engine?: SchemaInfo['engine'];
};

/** The columns written to one table, key first. */
export type Writes = {
  table: string;
  columns: readonly string[];
  upsertKey: readonly string[];
  /** Generated columns among `columns`. They are not written, but the target's results are compared with the mapped values. */
  computed?: readonly string[];
  /** Identity columns outside the key, which an ordinary UPDATE cannot set. */
  identities?: readonly string[];
};

export type TableMapper = RowMapper & {
  /** The table itself, then those its rows are split into, in the plan's order. */
  writes: readonly [Writes, ...Writes[]];
};

type Made = { map: MapColumn; source: ColumnSource };
type Target = Writes & { made: readonly Made[] };

const tableOf = (targets: readonly TableInfo[], name: string): TableInfo => {
  const found = tableNamed(targets, name);
  if (found === undefined) throw new UnusablePlan(msg('plan.targetLacksTable', { name }));
  return found;
};

/** The key first, whatever order the plan has. */
const targetOf = (
  plans: readonly ColumnPlan[],
  info: TableInfo,
  key: readonly string[],
  compile: (plan: ColumnPlan, info: TableInfo) => Made,
): Target => {
  const missing = key.find((column) => !plans.some((plan) => plan.to === column));
  if (missing !== undefined)
    throw new UnusablePlan(msg('plan.keyUnmapped', { table: info.name, column: missing }));
  const rest = plans.filter((plan) => !key.includes(plan.to));
  const ordered = [...key.flatMap((column) => plans.filter((plan) => plan.to === column)), ...rest];
  const mapped = info.columns.filter(
    ({ name, generated }) => generated && plans.some(({ to }) => to === name),
  );
  const computed = mapped.filter(isComputed).map(({ name }) => name);
  const identities = mapped.flatMap(({ name, numbered }) => (numbered && !key.includes(name) ? [name] : []));
  return {
    table: info.name,
    columns: ordered.map((plan) => plan.to),
    upsertKey: key,
    ...(computed.length > 0 && { computed }),
    ...(identities.length > 0 && { identities }),
    made: ordered.map((plan) => compile(plan, info)),
  };
};

const mapRow = (
  { made }: Target,
  row: SourceRow,
  cell: Cell,
  verdicts: Verdicts,
  only?: Uint8Array,
): TargetRow => {
  const out = new Array<string | null>(made.length);
  for (let i = 0; i < made.length; i++)
    out[i] = only !== undefined && only[i] !== 1 ? null : (made[i]?.map(row, cell, verdicts) ?? null);
  return out;
};

const none: readonly never[] = [];
const scopeWith = (scope: Scope, own: Readonly<Record<string, Evaluate>>): Scope => ({
  ...scope,
  column: (name) => own[name] ?? scope.column(name),
});
const partScope = (scope: Scope): Scope =>
  scopeWith(scope, { $item: (_, cell) => cell.item, $index: (_, cell) => cell.index });

/** @throws UnusablePlan where plan and schemas do not fit; `checkPlan` finds such faults beforehand, all at once. */
export const mapperOf = ({
  table,
  source,
  merged = new Map(),
  targets,
  lookups,
  targetLookups,
  ids,
  isVersion3,
  timeZone,
  engine,
}: MapperSpec): TableMapper => {
  const { rules = [], splits = [] } = table;
  const clock = clockOf(timeZone);
  const columns = new SourceColumns(source, merged, compileTableFixes(rules));
  const mapIn =
    (maps: MapperSpec['lookups']): Scope['lookup'] =>
    (name, by, value) => {
      const map = maps?.get(lookupId(name, by, value));
      if (map === undefined) throw new UnusablePlan(msg('plan.lookupNotLoaded', { value, name }));
      return map;
    };
  const isSheet = isVersion3 === true && engine === 'files';
  const scope: Scope = {
    isSheet,
    column: (name) => columns.read(name),
    lookup: mapIn(lookups),
    targetLookup: mapIn(targetLookups),
    id: (name, key) => ids?.(name ?? table.name, key),
  };
  const known = {
    engine,
    source,
    fixes: rules.filter(({ action }) => action === 'fix'),
    zoned: timeZone !== undefined,
  };
  const compile = (within: Scope) => (plan: ColumnPlan, info: TableInfo) => {
    const column = info.columns.find((one) => one.name === plan.to);
    if (column === undefined)
      throw new UnusablePlan(msg('plan.noColumn', { table: info.name, column: plan.to }));
    const { from, printed, untouched } = passingOf(plan, column, known) ?? {};
    const origin = 'from' in plan.value ? columns.infoOf(plan.value.from) : undefined;
    const convert = isSheet ? sheetReaderFor(column) : origin && conversionOf(origin, column)?.forward;
    const changes = isVersion3 && plan.lossy === undefined ? 'exact' : 'counted';
    const { made, needs } = columns.during(() =>
      compileColumn(plan, column, { ...within, changes }, clock, printed, convert),
    );
    const of: ColumnSource = {
      needs,
      ...(from === undefined ? {} : { from: columns.names.indexOf(from) }),
      ...(untouched === undefined ? {} : { untouched }),
    };
    return { map: made, source: of };
  };
  const mainInfo = tableOf(targets, table.to);
  const main = targetOf(table.columns, mainInfo, table.upsertKey ?? mainInfo.primaryKey, compile(scope));
  const {
    made: { parts, judgements },
    needs,
  } = columns.during(() => ({
    parts: splits.map((split) => ({
      split,
      of: compileExpression(split.of, scope),
      target: splitTarget(split, targets, compile(partScope(scope))),
    })),
    judgements: compileConditions(rules, (e) => compileExpression(e, scope)),
  }));
  const isWhole = parts.length + judgements.length > 0;
  const cell = new Cell();
  const verdicts = new Verdicts();

  const split = (row: SourceRow): { into: string; row: TargetRow }[] => {
    const rows: { into: string; row: TargetRow }[] = [];
    for (const { split: plan, of, target } of parts) {
      const whole = of(row, cell);
      if (cell.fault !== undefined) {
        verdicts.rejections.push({ rule: cell.fault.rule, ...labelled(plan.into, cell.fault) });
      }
      cell.reset();
      let index = 0;
      for (const item of whole?.split(plan.separator) ?? none) {
        if (item.trim() === '') continue;
        index += 1;
        cell.item = item;
        cell.index = `${index}`;
        rows.push({ into: plan.into, row: mapRow(target, row, cell, verdicts) });
      }
    }
    return rows;
  };

  const judgeRow = (row: SourceRow): void => {
    cell.value = null;
    validate(judgements, undefined, row, cell, verdicts);
    if (cell.fault !== undefined) verdicts.rejections.push(cell.fault);
    cell.reset();
  };

  const map = (row: SourceRow, only?: Uint8Array): RowOutcome => {
    verdicts.reset();
    if (judgements.length > 0) judgeRow(row);
    const out = mapRow(main, row, cell, verdicts, only);
    const splitRows = parts.length === 0 ? none : split(row);
    if (verdicts.stopped !== undefined) return { kind: 'stopped', rejection: verdicts.stopped };
    if (verdicts.rejections.length > 0) return { kind: 'rejected', rejections: verdicts.rejections };
    const notices: readonly Notice[] = verdicts.notices.length === 0 ? none : verdicts.notices;
    return { kind: 'written', row: out, splits: splitRows, notices };
  };
  const strip = ({ made: _, ...writes }: Target): Writes => writes;
  return {
    sourceColumns: columns.names,
    targetColumns: main.columns,
    writes: [strip(main), ...parts.map(({ target }) => strip(target))],
    map,
    ...(engine === 'postgres' || engine === 'mysql'
      ? { parts: { columns: main.made.map(({ source: of }) => of), ...(isWhole ? { whole: needs } : {}) } }
      : {}),
  };
};

const splitTarget = (
  { into, columns }: Split,
  targets: readonly TableInfo[],
  compile: (plan: ColumnPlan, info: TableInfo) => Made,
): Target => {
  const info = tableOf(targets, into);
  return targetOf(columns, info, info.primaryKey, compile);
};
