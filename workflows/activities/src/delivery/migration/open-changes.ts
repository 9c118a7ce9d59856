/** Opens a run's change capture: replication log, triggers, a timestamp column, or none. */

import { createHash } from 'node:crypto';
import { type CatchUp, catchUp } from '@perennial/connectors/database/delta/catch-up';
import { lazyDelta } from '@perennial/connectors/database/delta/lazy-delta';
import type { CapturedTable, ChangeSource } from '@perennial/connectors/database/delta/ports';
import { type Dialect, rawPostgresDialect } from '@perennial/connectors/database/delta/rows-by-key';
import { joined } from '@perennial/connectors/database/delta/source/joined';
import { mysqlDialect } from '@perennial/connectors/database/delta/source/mysql-key';
import { mysqlTriggers } from '@perennial/connectors/database/delta/source/mysql-triggers';
import { postgresSlot } from '@perennial/connectors/database/delta/source/postgres-slot';
import { postgresTriggers } from '@perennial/connectors/database/delta/source/postgres-triggers';
import { updatedAt } from '@perennial/connectors/database/delta/source/updated-at';
import { ledgerWatermarks } from '@perennial/connectors/database/delta/source/watermarks';
import {
  mysqlEncodings,
  postgresEncodings,
  recodedChanges,
} from '@perennial/connectors/database/encoding/recoded';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { methodOf } from '@perennial/domain/delivery/migration/plan/delta-method';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { tableNamed } from '@perennial/domain/delivery/migration/schema-info/table-named';
import { msg } from '@perennial/messages/message';
import { permanentFailure } from '../../platform/flow/failure.ts';
import { canRegroup, canRepair, deltaTable, sourcesOf } from './delta-table.ts';
import { openTable } from './open-table.ts';
import { resealCascaded } from './reseal-cascaded.ts';
import type { OpenRun } from './run-context.ts';

/** A per-run identifier that is valid on every engine. */
export const slotName = (run: string): string =>
  `r${createHash('sha256').update(run).digest('hex').slice(0, 20)}`;

export type Following = {
  /** Yields nothing if no table is captured. */
  changes: ChangeSource;
  /** Tables captured by the log or by triggers. */
  logged: readonly TablePlan[];
  /** Tables captured by a timestamp column. */
  dated: readonly TablePlan[];
  usesSlot: boolean;
};

const logOf = async (
  run: OpenRun,
  tables: readonly CapturedTable[],
  usesSlot: boolean,
): Promise<ChangeSource> => {
  const { source } = run.plan;
  if (isFileSource(source)) throw permanentFailure(msg('delta.files'), 'migration.plan');
  const options = {
    connectionString: await run.resolve(source.connection),
    tables,
    name: slotName(run.run),
    ...(source.schema === undefined ? {} : { schema: source.schema }),
    ...(source.encoding === undefined ? {} : { encoding: source.encoding }),
    ...(source.timeZone === undefined ? {} : { timeZone: source.timeZone }),
  };
  const info = await run.sourceInfo();
  if (source.kind === 'mysql')
    return recodedChanges(await mysqlTriggers(options), tables, mysqlEncodings(info, source));
  const open = usesSlot ? postgresSlot : postgresTriggers;
  const encodings = postgresEncodings(info.encoding, source);
  return encodings
    ? recodedChanges(await open({ ...options, encoding: 'latin1' }), tables, encodings)
    : open(options);
};

/** Capture by timestamp column. Watermarks are stored in the ledger, which may not exist yet. */
const columnOf = async (
  run: OpenRun,
  tables: readonly (CapturedTable & { column: string })[],
): Promise<ChangeSource> => {
  await createLedger(run.target);
  return updatedAt({
    source: run.source,
    engine: run.plan.source.kind === 'mysql' ? 'mysql' : 'postgres',
    tables,
    watermarks: ledgerWatermarks(run.target, run.run),
  });
};

/** Several tables of a plan may read the same one. */
const once = <Of extends CapturedTable>(tables: readonly Of[]): Of[] => [
  ...new Map(tables.map((one) => [one.table, one])).values(),
];

/** The caller closes or ends `changes`. */
export const openChanges = async (run: OpenRun): Promise<Following> => {
  const info = await run.sourceInfo();
  const byMethod = Map.groupBy(run.plan.tables, (table) => methodOf(run.plan, table, info));
  const [logged, dated] = [byMethod.get('log') ?? [], byMethod.get('updatedAt') ?? []];
  const keyColumnsOf = ({ key, from }: TablePlan) => key ?? tableNamed(info.tables, from)?.primaryKey ?? [];
  const byLog = once(
    logged.flatMap((one) => sourcesOf(one).map((table) => ({ table, key: keyColumnsOf(one) }))),
  );
  const byColumn = once(
    dated.flatMap((one) =>
      one.delta?.by === 'updatedAt'
        ? [{ table: one.from, key: keyColumnsOf(one), column: one.delta.column }]
        : [],
    ),
  );
  // Falls back to triggers if the replication log is unavailable.
  const usesSlot =
    byLog.length > 0 &&
    run.plan.source.kind === 'postgres' &&
    (await run.source.inspect?.([]))?.changeLog === true;
  const changes = joined([
    ...(byLog.length > 0 ? [await logOf(run, byLog, usesSlot)] : []),
    ...(byColumn.length > 0 ? [await columnOf(run, byColumn)] : []),
  ]);
  return { changes, logged, dated, usesSlot };
};

export const withChanges = async <T>(
  run: OpenRun,
  work: (following: Following) => Promise<T>,
): Promise<T> => {
  const following = await openChanges(run);
  try {
    return await work(following);
  } finally {
    await following.changes.close();
  }
};

/** The SQL dialect for looking up source rows by key. */
export const dialectOf = async (run: OpenRun): Promise<{ dialect?: Dialect }> => {
  const { source } = run.plan;
  if (source.kind === 'postgres') {
    const { encoding } = await run.sourceInfo();
    const encodings = postgresEncodings(encoding, source);
    if (encodings || encoding === 'SQL_ASCII')
      return { dialect: rawPostgresDialect(encodings ?? source.encoding ?? 'utf-8') };
  }
  if (source.kind !== 'mysql') return {};
  return { dialect: await mysqlDialect(await run.resolve(source.connection), source.schema, source) };
};

/**
 * Applies everything that was committed at the source when it was called. `lagMs`: how long the oldest of these changes had
 * been waiting, by the source's clock.
 */
export const applyCaptured = async (
  run: OpenRun,
  { changes, logged, dated }: Following,
  { signal, beat }: Pick<CatchUp, 'signal' | 'beat'>,
): Promise<{ applied: number; lagMs: number }> => {
  const followed = new Set([...logged, ...dated]);
  // A table without capture can have rows to retry after a repair.
  const tables = run.plan.tables.map((table) => ({
    name: table.name,
    from: followed.has(table) ? sourcesOf(table) : [],
    open: async () => {
      const open = await openTable(run, table.name);
      if (!followed.has(table) && !canRepair(run.plan, open) && !canRegroup(run, open)) return undefined;
      return deltaTable(open, (await run.targetInfo()).tables);
    },
  }));
  let lagMs = 0;
  const applied = await catchUp(
    lazyDelta(run.target, { run: run.run, schema: run.schema, owner: run.run, tables }),
    {
      ...(await dialectOf(run)),
      source: run.source,
      changes,
      signal,
      beat: (progress) => {
        lagMs = Math.max(lagMs, progress.lagMs ?? 0);
        beat?.(progress);
      },
    },
  );
  await resealCascaded(run, signal);
  return { applied, lagMs };
};
