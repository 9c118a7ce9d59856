/** Sets up reverse replication: capture on the new system and a writer for the old one. */

import type { Change, ChangeSource } from '@perennial/connectors/database/delta/ports';
import { createLaterWrites } from '@perennial/connectors/database/delta/reverse/later-writes';
import { mysqlWriter } from '@perennial/connectors/database/delta/reverse/mysql-session';
import { type OldSystem, openOldSystem } from '@perennial/connectors/database/delta/reverse/old-system';
import { openReverseTable } from '@perennial/connectors/database/delta/reverse/open-reverse-table';
import { postgresWriter } from '@perennial/connectors/database/delta/reverse/postgres-session';
import type { FollowedTable, ReverseTable } from '@perennial/connectors/database/delta/reverse/reverse-table';
import { followedOf } from '@perennial/connectors/database/delta/reverse/touched';
import type { WriteSession } from '@perennial/connectors/database/delta/reverse/write-session';
import { postgresTriggers } from '@perennial/connectors/database/delta/source/postgres-triggers';
import { changeLogTable } from '@perennial/connectors/database/delta/source/trigger-log';
import { type Shape, shapesOf } from '@perennial/connectors/database/delta/target-rows';
import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { existingKeysOf } from '@perennial/connectors/database/mapping/shared-tables';
import { qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { reasonOf } from '@perennial/connectors/errors';
import { listedBecause } from '@perennial/domain/delivery/migration/back/listed';
import { upsertKeyOf } from '@perennial/domain/delivery/migration/check/keys';
import { columnsRead } from '@perennial/domain/delivery/migration/check/reads';
import { lookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import { textSettingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import { parentColumns } from '@perennial/domain/delivery/migration/plan/parent-columns';
import type { Plan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { defaultWriterOf } from '@perennial/domain/delivery/migration/plan/shared-tables';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { msg } from '@perennial/messages/message';
import { permanentFailure } from '../../platform/flow/failure.ts';
import { loadLookups } from './load-lookups.ts';
import { shareOf } from './mapping/shared-tables.ts';
import { slotName } from './open-changes.ts';
import { infoOf } from './open-table.ts';
import type { OpenRun } from './run-context.ts';
import { whileUnchanged } from './while-unchanged.ts';

export type ReversePlan<Carried = ReverseTable> = {
  carried: readonly Carried[];
  listed: readonly FollowedTable[];
  /** Tables that the plan no longer fits, as after DDL on either side. */
  broken: readonly { table: FollowedTable; reason: string }[];
};

/**
 * The tables to capture, whether replicated back or not. A split without its parent's key is listed
 * separately.
 */
export const listedTables = (
  plan: Plan,
  table: TablePlan,
  targets: readonly TableInfo[],
): FollowedTable[] => {
  const key = upsertKeyOf(table, infoOf(targets, table.to, 'target'));
  const parents = parentColumns(table, key);
  const splits = (table.splits ?? []).map(({ into }) => ({ table: into, parent: parents[into] ?? [] }));
  return [
    {
      // A write to a shared table is listed once, not for each of its writers.
      name: defaultWriterOf(plan, table.to) ?? table.name,
      main: { table: table.to, key },
      splits: splits.filter(({ parent }) => parent.length === key.length),
    },
    ...splits
      .filter(({ parent }) => parent.length !== key.length)
      .map(({ table: into }) => ({
        name: into,
        main: { table: into, key: infoOf(targets, into, 'target').primaryKey },
        splits: [],
      })),
  ];
};

const reverseTable = async (
  run: OpenRun,
  table: TablePlan,
  shapes: ReadonlyMap<string, Shape>,
): Promise<ReverseTable> => {
  const [source, { tables: targets }] = [await run.sourceInfo(), await run.targetInfo()];
  const asked = lookupsOf(table);
  const lookups = await loadLookups(run.source, source, asked);
  const { irreversible = [], source: of } = run.plan;
  const refresh = async (): Promise<void> => {
    for (const [id, rows] of await loadLookups(run.source, source, asked)) {
      const known = lookups.get(id);
      known?.clear();
      for (const [key, value] of rows) known?.set(key, value);
    }
  };
  const back = openReverseTable(
    shapes,
    {
      table,
      source: infoOf(source.tables, table.from, 'source'),
      targets,
      lookups,
      irreversible,
      timeZone: of.timeZone,
      isMysql: of.kind === 'mysql',
    },
    asked.length === 0 ? undefined : refresh,
  );
  const shared = await shareOf(run, table.name, table.to);
  return shared
    ? { ...back, existing: await existingKeysOf(run.target, run.schema, shared, back.main.key) }
    : back;
};

/** `keep` picks what the caller needs of each table that is replicated back. */
const openTables = async <Carried>(
  run: OpenRun,
  late: boolean,
  keep: (table: ReverseTable) => Carried,
): Promise<ReversePlan<Carried>> => {
  const { tables: targets } = await run.targetInfo();
  const carried: Carried[] = [];
  const listed: FollowedTable[] = [];
  const broken: ReversePlan['broken'][number][] = [];
  const shapes = await shapesOf(run.target, run.schema, writtenTables(run.plan));
  for (const table of run.plan.tables) {
    const { name, to, upsertKey = [] } = table;
    let followed: FollowedTable[] = [{ name, main: { table: to, key: upsertKey }, splits: [] }];
    try {
      followed = listedTables(run.plan, table, targets);
      if (late || listedBecause(run.plan, table) !== undefined) listed.push(...followed);
      else carried.push(keep(await reverseTable(run, table, shapes)));
    } catch (error) {
      if (isUnavailable(error)) throw error;
      broken.push(...followed.map((one) => ({ table: one, reason: reasonOf(error) })));
    }
  }
  return { carried, listed, broken };
};

/** `late`: the rollback window has closed, so writes are only recorded. */
export const openReversePlan = (run: OpenRun, late = false): Promise<ReversePlan> =>
  openTables(run, late, (table) => table);

const capturedOf = ({ name, main, splits, mapper }: ReverseTable): FollowedTable => ({
  name,
  main: { table: main.table, key: mapper.key.noted },
  splits,
});

const capturePlans = whileUnchanged<ReversePlan<FollowedTable>>();

/**
 * For starting and ending the capture. Every mapper is built, but none is kept: there may be thousands.
 * The freeze reuses what the check before the go/no-go found.
 */
export const openCapturePlan = async (run: OpenRun, late = false): Promise<ReversePlan<FollowedTable>> => {
  if (late) return openTables(run, late, capturedOf);
  const cached = await capturePlans(run);
  const way = cached.value ?? (await openTables(run, late, capturedOf));
  // The reason may be outside the catalogues, such as a missing privilege.
  if (way.broken.length === 0) cached.value = way;
  return way;
};

/** Captures the new system with triggers, since an unread replication slot could fill a production disk. */
export const newChanges = async (
  run: OpenRun,
  { carried, listed, broken }: ReversePlan<ReverseTable | FollowedTable>,
): Promise<ChangeSource> => {
  await createLaterWrites(run.target);
  return postgresTriggers({
    connectionString: await run.url(),
    schema: run.schema,
    tables: followedOf([...carried, ...listed, ...broken.map(({ table }) => table)]),
    name: slotName(run.run),
    wholeRows: true,
    idle: true,
  });
};

/** Whether capture of the new system has begun and not been stopped. */
export const isCapturing = async ({ target, schema, run }: OpenRun): Promise<boolean> => {
  const [row] = await textRows(target, 'SELECT to_regclass($1)', [
    qualified(schema, changeLogTable(slotName(run))),
  ]);
  return Boolean(row?.[0]);
};

/** Peeks at pending writes without confirming them; only the run's own rounds do that. */
export const waitingWrites = async (run: OpenRun, limit: number): Promise<readonly Change[]> => {
  const changes = await postgresTriggers({
    connectionString: await run.url(),
    schema: run.schema,
    tables: [],
    name: slotName(run.run),
  });
  try {
    return (await changes.changes(limit)).items;
  } finally {
    await changes.close();
  }
};

const writerOf = async (run: OpenRun): Promise<WriteSession> => {
  const { source } = run.plan;
  const connectionString = await run.resolve(source.connection);
  if (isFileSource(source)) throw permanentFailure(msg('reverse.files'), 'migration.plan');
  const written = new Map<string, string[]>();
  for (const table of run.plan.tables)
    written.set(table.from, [...(written.get(table.from) ?? []), ...columnsRead(table)]);
  const options = {
    connectionString,
    written,
    ...textSettingsOf(source),
    ...(source.schema === undefined ? {} : { schema: source.schema }),
  };
  if (source.kind === 'mysql') return mysqlWriter(options);
  return postgresWriter({
    ...options,
    ...(source.timeZone === undefined ? {} : { timeZone: source.timeZone }),
  });
};

/** Opens the old system for writing and fences the previous writer. The caller must close it. */
export const oldSystem = async (run: OpenRun): Promise<OldSystem> => {
  const session = await writerOf(run);
  try {
    return await openOldSystem(session, slotName(run.run));
  } catch (error) {
    await session.close();
    throw error;
  }
};
