import type { ReadSpec, WriteSpec } from '@perennial/connectors/database/ports';
import { UnusablePlan } from '@perennial/domain/delivery/migration/expression/cell';
import { lookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import { indexedBy } from '@perennial/domain/delivery/migration/indexed';
import { modeOf } from '@perennial/domain/delivery/migration/plan/keyless';
import type { Plan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { mapperOf, type TableMapper, type Writes } from '@perennial/domain/delivery/migration/row/mapper';
import { mergeGroups } from '@perennial/domain/delivery/migration/row/merge-groups';
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { tableNamed } from '@perennial/domain/delivery/migration/schema-info/table-named';
import { msg } from '@perennial/messages/message';
import { permanentFailure } from '../../platform/flow/failure.ts';
import { loadLookups } from './load-lookups.ts';
import { merging } from './mapping/merging.ts';
import { openNewIds } from './mapping/new-ids.ts';
import { shareOf } from './mapping/shared-tables.ts';
import { loadTargetLookups } from './mapping/target-lookups.ts';
import type { OpenRun } from './run-context.ts';

export type OpenTable = {
  table: TablePlan;
  spec: ReadSpec;
  mapper: TableMapper;
  writes: readonly [WriteSpec, ...WriteSpec[]];
  collisions: 'merge' | 'quarantine';
  sourceTable: TableInfo;
  /** Maps only the target key. Undefined unless the source key alone determines it. */
  keyMapper: () => TableMapper | undefined;
};

const plansNamed = indexedBy<TablePlan>(({ name }) => [name]);

export const tablePlanOf = (plan: Plan, name: string): TablePlan => {
  const [table] = plansNamed(plan.tables, name);
  if (table === undefined) throw permanentFailure(msg('run.planLacksTable', { name }), 'notFound');
  return table;
};

export const infoOf = (tables: readonly TableInfo[], name: string, side: string): TableInfo => {
  const info = tableNamed(tables, name);
  if (info === undefined)
    throw permanentFailure(msg('run.tableGone', { name, side }), 'migration.schemaChanged');
  return info;
};

/** A column dropped since validation needs a manual fix, so the error is non-retryable. */
const fitting = (shared: Parameters<typeof mapperOf>[0]): TableMapper => {
  try {
    return mapperOf(shared);
  } catch (error) {
    if (!(error instanceof UnusablePlan)) throw error;
    throw permanentFailure(msg('run.planOutdated', { why: error.text }), 'migration.schemaChanged');
  }
};

/** A plan for the key columns only, so that errors in other columns cannot prevent mapping the key. */
const keyPlan = ({ name, from, to, columns, rules = [] }: TablePlan, key: readonly string[]): TablePlan => ({
  name,
  from,
  to,
  upsertKey: [...key],
  columns: columns.filter((column) => key.includes(column.to)),
  rules: rules.filter(({ action }) => action === 'fix'),
});

type OnLookup = (id: string, key: string) => void;

/** Makes each map report the keys that are asked for. */
const watch = (lookups: ReadonlyMap<string, Map<string, string | null>>, onLookup: OnLookup): void => {
  for (const [id, map] of lookups) {
    const get = map.get.bind(map);
    map.get = (key) => {
      onLookup(id, key);
      return get(key);
    };
  }
};

/** Builds a table's read spec, mapper and write specs from the plan and the current schemas. */
export const openTable = async (run: OpenRun, name: string, onLookup?: OnLookup): Promise<OpenTable> => {
  const table = tablePlanOf(run.plan, name);
  const [source, target] = await Promise.all([run.sourceInfo(), run.targetInfo()]);
  const sourceTable = infoOf(source.tables, table.from, 'source');
  const lookups = await loadLookups(run.source, source, lookupsOf(table), run.readsAsBefore);
  if (onLookup) watch(lookups, onLookup);
  const ids = await openNewIds(run, table);
  const shared = {
    source: sourceTable,
    merged: new Map(
      (table.merge ?? []).map((one) => [one.table, infoOf(source.tables, one.table, 'source')]),
    ),
    targets: target.tables,
    engine: source.engine,
    lookups,
    targetLookups: await loadTargetLookups(run, table),
    ids: ids?.resolve,
    isVersion3: run.plan.version >= 3,
    ...(run.plan.source.timeZone === undefined ? {} : { timeZone: run.plan.source.timeZone }),
  };
  const mapper = fitting({ ...shared, table });
  const prepare = ids?.prepareFor(mapper);
  const writeOf = async (write: Writes): Promise<WriteSpec> => ({
    ...write,
    mode: modeOf(table),
    shared: await shareOf(run, name, write.table),
  });
  const key = table.key ?? sourceTable.primaryKey;
  const [main, ...parts] = mapper.writes;
  const writes: [WriteSpec, ...WriteSpec[]] = [await writeOf(main)];
  for (const part of parts) writes.push(await writeOf(part));
  const keyMapper = (): TableMapper | undefined => {
    const ofKey = fitting({ ...shared, table: keyPlan(table, main.upsertKey) });
    return ofKey.sourceColumns.every((column) => key.includes(column)) ? ofKey : undefined;
  };
  const reading = {
    spec: {
      table: table.from,
      columns: [...mapper.sourceColumns, ...key.filter((column) => !mapper.sourceColumns.includes(column))],
      key,
      ...(table.merge === undefined ? {} : { merge: table.merge }),
      ...(table.where === undefined ? {} : { where: table.where }),
      ...((table.where || sourceTable.view) && { hasUserSql: true }),
      ...(prepare && { prepare }),
    },
    mapper: prepare ? { ...mapper, prepare } : mapper,
  };
  const resolvesMerges =
    table.mergeOn && (run.plan.version >= 3 || table.columns.some(({ onMerge }) => onMerge));
  const groups = resolvesMerges && mergeGroups(table, main, infoOf(target.tables, table.to, 'target'));
  return {
    table,
    ...(groups ? merging(run.source, reading, groups) : reading),
    writes,
    collisions: table.mergeOn === undefined ? 'quarantine' : 'merge',
    sourceTable,
    keyMapper,
  };
};
