/** Lists everything in the source's catalogue that holds data, with what a plan does about it. */

import { isSkippedByVersion1, tableOf } from '../check/find.ts';
import { columnsRead, tablesRead } from '../check/reads.ts';
import type { Finding, FindingLevel } from '../check/rules.ts';
import { lookupsOf } from '../expression/lookup.ts';
import { planFinding } from '../message.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { isFileKind } from '../plan/source-kind.ts';
import { queriedTables } from '../query/tables.ts';
import type { ColumnInfo, DatabaseObject, SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { excluder, featureName, hiddenObjects, type IsExcluded, isFeatureExcluded } from './exclusions.ts';
import type { CoveredKind } from './rules.ts';
import { type SequencePair, sequencePairs, sequencesOf } from './sequences.ts';

/** A finding means that the item is not covered: an error blocks the plan, and a warning limits its proof. */
type Outcome = 'compared' | 'derived' | 'excluded' | 'notCarried' | Finding;

export type Item = { kind: CoveredKind; name: string; outcome: Outcome };

type Context = { plan: Plan; source: SchemaInfo; isExcluded: IsExcluded };

/** Plans of version 1 were signed before these checks existed. */
const sinceVersion2 = ({ version }: Plan): FindingLevel => (version === 1 ? 'warning' : 'error');

/** A column that a rule only tests does not arrive in the target. */
const withoutRules = ({ rules: _, columns, ...table }: TablePlan): TablePlan => ({
  ...table,
  columns: columns.map(({ to, value }) => ({ to, value })),
});

/** As `table.column`. */
const columnsMigrated = ({ tables }: Plan, source: SchemaInfo): Set<string> =>
  new Set(
    tables.flatMap((table) => [
      // A column of a merged table has its table in front already.
      ...[...columnsRead(withoutRules(table))].flatMap((name) => [
        `${table.from}.${name}`,
        ...(table.merge ? [name] : []),
      ]),
      ...(table.merge ?? []).flatMap(({ table: other, on }) => on.map((name) => `${other}.${name}`)),
      ...lookupsOf(table).flatMap(({ table: other, by, value }) =>
        [...(by ?? tableOf(source, other)?.primaryKey ?? []), value].map((name) => `${other}.${name}`),
      ),
    ]),
  );

/** `at`: the index of the plan's table that reads it. */
const columnItems = (
  { plan, isExcluded }: Context,
  table: TableInfo,
  at: number,
  migrated: ReadonlySet<string>,
): Item[] => {
  const nameOf = ({ name }: ColumnInfo): string => `${table.name}.${name}`;
  const states = Map.groupBy(table.columns, (column) => {
    if (migrated.has(nameOf(column))) return 'compared';
    if (isExcluded('columns', nameOf(column))) return 'excluded';
    return plan.version === 1 && isSkippedByVersion1(table, column) ? 'skipped' : 'unread';
  });
  return [...states].flatMap(([state, columns]) => {
    const names = columns.map(nameOf);
    const [path, params] = [`/tables/${at}/columns`, { columns: names.join(', ') }];
    const outcomeOf = (): Outcome => {
      if (state === 'unread') return planFinding('error', path, 'scope.columns', params, 'unread');
      return state === 'skipped' ? planFinding('warning', path, 'scope.generated', params) : state;
    };
    const outcome = outcomeOf();
    return names.map((name): Item => ({ kind: 'columns', name, outcome }));
  });
};

const tableItems = (context: Context): Item[] => {
  const { plan, source, isExcluded } = context;
  const migrated = columnsMigrated(plan, source);
  const queried = queriedTables(plan, source);
  for (const [table, columns] of queried) for (const column of columns) migrated.add(`${table}.${column}`);
  const placeOf = new Map(plan.tables.flatMap((one, i) => [...tablesRead(one)].map((name) => [name, i])));
  return source.tables.flatMap((table): Item[] => {
    const { name, view, columns } = table;
    const whole = (outcome: Outcome): Item[] => [
      { kind: 'tables', name, outcome },
      ...columns.map((column): Item => ({ kind: 'columns', name: `${name}.${column.name}`, outcome })),
    ];
    const at = placeOf.get(name);
    // A query is not in the catalogue, so only its unread columns are listed.
    if (at !== undefined && table.query && !plan.tables[at]?.otherColumns)
      return columnItems(context, table, at, migrated).filter(({ outcome }) => typeof outcome !== 'string');
    if (at !== undefined)
      // A table that could not be expanded has an error of its own.
      return plan.tables[at]?.otherColumns
        ? []
        : [{ kind: 'tables', name, outcome: 'compared' }, ...columnItems(context, table, at, migrated)];
    if (view) return [];
    if (queried.has(name))
      return whole('derived').map((item) =>
        item.kind === 'tables' || migrated.has(item.name) ? item : { ...item, outcome: 'excluded' },
      );
    if (isExcluded('tables', name)) return whole('excluded');
    // A file without columns is one that cannot be read, not an empty one.
    if (columns.length === 0 && !isFileKind(source.engine)) return whole('notCarried');
    return whole(planFinding('error', '/tables', 'scope.table', { table: name }));
  });
};

const sequenceOutcome = (
  { plan, isExcluded, readTables }: Context & { readTables: ReadonlySet<string> },
  { name: sequence, tables, columns, step, denied }: DatabaseObject,
  pairs: readonly SequencePair[],
): Outcome => {
  if (isExcluded('sequences', sequence)) return 'excluded';
  if (pairs.length === 0) {
    const listedAt = plan.sequences?.indexOf(sequence) ?? -1;
    if (listedAt >= 0)
      return planFinding('error', `/sequences/${listedAt}`, 'scope.sequenceMissing', { sequence });
    if (tables.length === 0) return planFinding('error', '/sequences', 'scope.sequence', { sequence });
    const isUnused = columns
      ? columns.every(
          ({ table, column }) => isExcluded('tables', table) || isExcluded('columns', `${table}.${column}`),
        )
      : tables.every((table) => isExcluded('tables', table));
    if (isUnused) return 'excluded';
    // A table that is neither read nor excluded has an error of its own.
    const isRead = tables.some((table) => readTables.has(table));
    return plan.version === 1 || !isRead
      ? 'notCarried'
      : planFinding('error', '/exclude', 'scope.sequenceUnpaired', { sequence });
  }
  if (step === undefined && denied)
    return planFinding('warning', '/sequences', 'scope.sequenceUnread', { sequence });
  const other = pairs.find(({ to }) => to.step !== undefined && to.step !== step)?.to;
  if (other?.step === undefined) return 'compared';
  const params = { sequence, step: step ?? '?', target: other.name, targetStep: other.step };
  return planFinding(sinceVersion2(plan), '/sequences', 'scope.sequenceStep', params);
};

/** `plan` is expanded. */
export const sequenceItems = (
  plan: Plan,
  source: SchemaInfo,
  target: SchemaInfo,
): (Item & { pairs: SequencePair[] })[] => {
  const readTables = new Set(plan.tables.flatMap((table) => [...tablesRead(table)]));
  const context = { plan, source, isExcluded: excluder(plan), readTables };
  const bySource = Map.groupBy(sequencePairs(plan, source, target), ({ from }) => from);
  return sequencesOf(source).map((sequence) => {
    const pairs = bySource.get(sequence) ?? [];
    return {
      kind: 'sequences',
      name: sequence.name,
      outcome: sequenceOutcome(context, sequence, pairs),
      pairs,
    };
  });
};

const largeObjectsOutcome = (plan: Plan, { name: count, denied }: DatabaseObject): Outcome => {
  if (plan.largeObjects)
    return denied ? planFinding('error', '/largeObjects', 'largeObjects.denied', {}) : 'compared';
  if (plan.exclude?.some(({ largeObjects }) => largeObjects)) return 'excluded';
  return planFinding('error', '/exclude', 'scope.largeObjects', { count });
};

const featureItems = ({ plan, source, isExcluded }: Context): Item[] => {
  const items = (source.features ?? []).map((feature): Item => {
    const name = featureName(feature);
    const outcome = isFeatureExcluded(isExcluded, feature)
      ? 'excluded'
      : planFinding(sinceVersion2(plan), '/exclude', `scope.${feature.kind}`, { feature: name });
    return { kind: 'features', name, outcome };
  });
  if (!source.partial) return items;
  // Nobody can exclude by name what they cannot see, so the limit remains.
  const level = isExcluded('features', hiddenObjects) ? 'warning' : sinceVersion2(plan);
  return [
    { kind: 'features', name: hiddenObjects, outcome: planFinding(level, '/source', 'scope.hidden', {}) },
    ...items,
  ];
};

/** `plan` is expanded. Large objects are one item, named by their count. */
export const listSource = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Item[] => {
  const context = { plan, source, isExcluded: excluder(plan) };
  const largeObjects = (source.objects ?? [])
    .filter(({ kind }) => kind === 'largeObjects')
    .map((one): Item => ({ kind: 'largeObjects', name: one.name, outcome: largeObjectsOutcome(plan, one) }));
  return [
    ...featureItems(context),
    ...tableItems(context),
    ...sequenceItems(plan, source, target),
    ...largeObjects,
  ];
};

/** Items may share a finding; each is returned once. */
export const findingsOf = (items: readonly Item[]): Finding[] => [
  ...new Set(items.flatMap(({ outcome }) => (typeof outcome === 'string' ? [] : [outcome]))),
];
