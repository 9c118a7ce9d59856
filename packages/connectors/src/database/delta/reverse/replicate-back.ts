/**
 * Reverse replication: after switchover, the new system's writes are applied to the old one, so that a
 * rollback loses nothing. As in forward sync, each changed row is re-read, mapped and written by key.
 */
import { reasonOf } from '../../../errors.ts';
import { isUnavailable } from '../../is-unavailable.ts';
import type { Change, ChangeSource } from '../ports.ts';
import { countLaterWrites, listLaterWrites, recordWrites } from './later-writes.ts';
import { ReverseFenced } from './old-system.ts';
import { type ReplicateRows, replicateRows, type TouchedTable } from './replicate-rows.ts';
import type { FollowedTable, ReverseTable, Touched } from './reverse-table.ts';
import { forgetTruncate, holdStalled } from './stalls.ts';
import { emptiedRows, touchedBy } from './touched.ts';

export type Following = {
  changes: ChangeSource;
  signal: AbortSignal;
  /** Changes per transaction in the old system. Defaults to 500. */
  limit?: number;
  beat?: (progress: { changes: number; lagMs?: number }) => void;
};

export type ReplicateBack = ReplicateRows &
  Following & {
    /** Parents before children. */
    tables: readonly ReverseTable[];
    /** Tables whose post-cutover writes are recorded but not replicated. */
    listed: readonly FollowedTable[];
    /** Tables that the plan no longer fits, and why. */
    broken?: readonly { table: FollowedTable; reason: string }[];
  };

/** Applies, then confirms, each batch of changes committed before the call. Returns the number of changes. */
const drainChanges = async (
  { changes, signal, limit = 500, beat }: Following,
  apply: (items: readonly Change[]) => Promise<void>,
): Promise<number> => {
  const mark = await changes.barrier();
  let told = 0;
  do {
    signal.throwIfAborted();
    const { items, cursor, ...lag } = await changes.changes(limit);
    await apply(items);
    await changes.confirm(cursor);
    told += items.length;
    beat?.({ changes: told, ...lag });
  } while (!(await changes.passed(mark)));
  return told;
};

const isEmptied =
  ({ main, splits }: FollowedTable) =>
  ({ op, table }: Change): boolean =>
    op === 'truncate' && (table === main.table || splits.some((split) => split.table === table));

/** Stands for a TRUNCATE among a table's rows. */
const wholeTable: Touched = { key: [], noted: [] };

const writesOf = (table: FollowedTable, changes: readonly Change[]): Touched[] => [
  ...(changes.some(isEmptied(table)) ? [wholeTable] : []),
  ...touchedBy(table, changes),
];

/** Records the writes to a table that is not replicated back. */
const listWrites = (
  { ledger, run }: Pick<ReplicateBack, 'ledger' | 'run'>,
  table: FollowedTable,
  changes: readonly Change[],
): Promise<void> =>
  recordWrites(
    ledger,
    { run, name: table.name },
    writesOf(table, changes).map(({ key, noted }) => ({ key, state: 'listed', reasons: [], places: noted })),
  );

/** For runs without reverse replication: records every write, so that none is lost unnoticed. */
export const recordChanges = (
  job: Following & Pick<ReplicateBack, 'ledger' | 'run'> & { tables: readonly FollowedTable[] },
): Promise<number> =>
  drainChanges(job, async (items) => {
    for (const table of job.tables) await listWrites(job, table, items);
  });

/** `stalled`: why a table has failed in this round, by name. It is not tried again before the next one. */
type Round = ReplicateBack & { stalled: Map<string, string> };

const replicateWrites = async (job: Round, touched: readonly TouchedTable[]): Promise<void> => {
  await replicateRows(
    job,
    touched.map(({ table, rows }) => ({ table, rows: rows.filter(({ key }) => key.length > 0) })),
  );
  for (const { table } of touched.filter(({ rows }) => rows.some(({ key }) => key.length === 0))) {
    for await (const rows of emptiedRows(table, job.source, job.signal))
      await replicateRows(job, [{ table, rows }]);
    await forgetTruncate(job.ledger, job.run, table.name);
  }
};

/** Returns the error's text, unless the error concerns the whole round rather than a table. */
const failureOf = async (job: Round, work: () => Promise<void>): Promise<string | undefined> => {
  try {
    await work();
    return undefined;
  } catch (error) {
    if (job.signal.aborted || isUnavailable(error) || error instanceof ReverseFenced) throw error;
    return reasonOf(error);
  }
};

/** All tables in one transaction. If that fails, each by itself, to find those that are stalled. */
const replicate = async (job: Round, all: readonly TouchedTable[]): Promise<void> => {
  const touched = all
    .map(({ table, rows }) => ({
      table,
      rows: rows.filter(({ key }) => !table.existing?.has(JSON.stringify(key))),
    }))
    .filter(({ rows }) => rows.length > 0);
  const working = touched.filter(({ table }) => !job.stalled.has(table.name));
  const failure = await failureOf(job, () => replicateWrites(job, working));
  if (failure !== undefined)
    for (const one of working) {
      const reason = working.length === 1 ? failure : await failureOf(job, () => replicateWrites(job, [one]));
      if (reason !== undefined) job.stalled.set(one.table.name, reason);
    }
  for (const {
    table: { name },
    rows,
  } of touched) {
    const reason = job.stalled.get(name);
    if (reason !== undefined) await holdStalled(job, { name, reason }, rows);
  }
};

const apply = async (job: Round, changes: readonly Change[]): Promise<void> => {
  for (const table of job.listed) await listWrites(job, table, changes);
  for (const { table, reason } of job.broken ?? [])
    await holdStalled(job, { name: table.name, reason }, writesOf(table, changes));
  await replicate(
    job,
    job.tables.map((table) => ({ table, rows: writesOf(table, changes) })),
  );
};

/** Rows tried again in one transaction. */
const batchSize = 1_000;

const retryHeld = async (job: Round, table: ReverseTable): Promise<void> => {
  await table.refresh?.();
  const page = { run: job.run, name: table.name, state: 'held', limit: batchSize } as const;
  for (let rows = await listLaterWrites(job.ledger, page); rows.length > 0 && !job.stalled.has(table.name);) {
    await replicate(job, [{ table, rows: rows.map(({ key, places }) => ({ key, noted: places })) }]);
    const last = rows.at(-1);
    rows = last === undefined ? [] : await listLaterWrites(job.ledger, { ...page, after: last });
  }
};

/**
 * Replicates all writes committed in the new system before the call, and retries rejected rows. Returns the
 * number of changes; `listLaterWrites` has each row's outcome. Safe to interrupt and repeat.
 */
export const replicateBack = async (job: ReplicateBack): Promise<number> => {
  const round: Round = { ...job, stalled: new Map() };
  const told = await drainChanges(job, (items) => apply(round, items));
  for (let before = Number.POSITIVE_INFINITY; ;) {
    const held = (await countLaterWrites(job.ledger, job.run)).filter(({ state }) => state === 'held');
    const rows = held.reduce((sum, one) => sum + one.rows, 0);
    if (rows === 0 || rows >= before) return told;
    before = rows;
    for (const table of job.tables)
      if (held.some(({ name }) => name === table.name)) await retryHeld(round, table);
  }
};
