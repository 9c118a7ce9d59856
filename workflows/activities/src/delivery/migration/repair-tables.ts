/** Brings tables up to date with the source without relying on change capture, also while the source is being written. */

import { waitingTables } from '@perennial/connectors/database/delta/lazy-delta';
import { type CompareGroups, verifyGroups } from '@perennial/connectors/database/verify/compare-groups';
import { verifySource } from '@perennial/connectors/database/verify/verify-source';
import { isRegrouped } from '@perennial/domain/delivery/migration/plan/delta-method';
import type { Heartbeat } from './heartbeat.ts';
import { applyCaptured, withChanges } from './open-changes.ts';
import { type OpenTable, openTable } from './open-table.ts';
import { type Changed, rereadTables } from './reread-tables.ts';
import type { OpenRun } from './run-context.ts';

export type Watching = Pick<Heartbeat, 'signal' | 'beat'>;
export type Compared = { name: string; open: OpenTable; check: Awaited<ReturnType<typeof verifySource>> };

/** Such a table is rewritten as a whole, so `differing` names no buckets. That is also how its waiting rows are retried. */
const compareRegrouped = async (job: CompareGroups): Promise<Compared['check']> => {
  const check = await verifyGroups(job);
  const isSettled = check.verdict === 'passed' && !(await waitingTables(job.target, job.run)).has(job.name);
  return isSettled ? check : { ...check, differing: new Map() };
};

/** Reads each table of the source in full and compares it with the ledger. */
export const compareWithSource = async (
  run: OpenRun,
  names: readonly string[],
  { signal, beat }: Watching,
): Promise<Compared[]> => {
  const results: Compared[] = [];
  for (const name of names) {
    const open = await openTable(run, name);
    const verify: typeof compareRegrouped = isRegrouped(open.table, open.sourceTable)
      ? compareRegrouped
      : verifySource;
    const check = await verify({
      ...open,
      schema: run.schema,
      run: run.run,
      name,
      source: run.source,
      target: run.target,
      merges: open.collisions === 'merge',
      signal,
      beat: (rows: number) => beat({ table: name, rows }),
    });
    results.push({ name, open, check });
  }
  return results;
};

export const changedOf = (compared: readonly Compared[]): Changed[] =>
  compared.flatMap(({ check: { differing }, ...of }) => (differing ? [{ ...of, differing }] : []));

/** One round of changes. Returns how many were applied. */
const applyPending = async (run: OpenRun, watching: Watching): Promise<number> =>
  (await withChanges(run, (following) => applyCaptured(run, following, watching))).applied;

/**
 * Writes the rows that differ. What changes meanwhile is captured as usual. Tables without a key are left to the freeze, and
 * those that `canRepair` refuses are left alone. Must not run beside another round of changes.
 */
export const repairTables = async (
  run: OpenRun,
  names: readonly string[],
  watching: Watching,
): Promise<{ repaired: string[]; rows: number }> => {
  await applyPending(run, watching);
  const changed = changedOf(await compareWithSource(run, names, watching));
  const { names: repaired, rows } = await rereadTables(run, changed, watching.signal);
  // These inserts and deletes may have unblocked rows of other tables.
  if (repaired.length > 0) await applyPending(run, watching);
  return { repaired, rows };
};
