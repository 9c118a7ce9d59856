/** Finds the tables of which change capture may have missed something, and closes such gaps while the source is in use. */

import { type Baseline, readBaselines, saveBaselines } from '@perennial/connectors/database/delta/baseline';
import { waitingTables } from '@perennial/connectors/database/delta/lazy-delta';
import type { ChangeSource, Fingerprints } from '@perennial/connectors/database/delta/ports';
import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { countSmallTables } from './count-small-tables.ts';
import { canRepair, sourcesOf } from './delta-table.ts';
import { applyCaptured, type Following, withChanges } from './open-changes.ts';
import { withSource } from './open-run.ts';
import { openTable } from './open-table.ts';
import { repairTables, type Watching } from './repair-tables.ts';
import type { OpenRun } from './run-context.ts';

const fingerprintsOf = async ({ changes }: Following): Promise<Fingerprints> =>
  (await changes.fingerprints?.()) ?? new Map();

const baselineOf = (table: string, now: Fingerprints, isUpToDate = true): Baseline => ({
  table,
  fingerprint: now.get(table) ?? '',
  complete: isUpToDate && now.has(table),
});

/** Call it after `begin` and before the first row is copied. */
export const recordBaselines = async (run: OpenRun, following: Following): Promise<void> => {
  const now = await fingerprintsOf(following);
  await saveBaselines(
    run.target,
    run.run,
    [...now.keys()].map((table) => baselineOf(table, now)),
  );
};

/** `changed`: source tables whose definition or capture is not as noted. Their capture is set up again. */
const restoreCapture = async (run: OpenRun, following: Following) => {
  const baselines = await readBaselines(run.target, run.run);
  const changedIn = (now: Fingerprints): string[] =>
    [...new Set(following.logged.flatMap(sourcesOf))].filter(
      (table) => (baselines.get(table)?.fingerprint ?? '') !== (now.get(table) ?? ''),
    );
  let now = await fingerprintsOf(following);
  if (changedIn(now).length > 0) {
    await following.changes.begin();
    now = await fingerprintsOf(following);
  }
  return { baselines, now, changed: new Set(changedIn(now)) };
};

/**
 * Repairs the tables that changed unseen. Capture is complete again from the new fingerprint on, because the comparison reads
 * the source after it was taken. Returns how many rows differed.
 */
const closeGaps = async (run: OpenRun, following: Following, watching: Watching): Promise<number> => {
  const { now, changed } = await restoreCapture(run, following);
  if (changed.size === 0) return 0;
  const names: string[] = [];
  const unrepaired = new Set<string>();
  for (const table of following.logged.filter((one) => sourcesOf(one).some((name) => changed.has(name))))
    if (canRepair(run.plan, await openTable(run, table.name))) names.push(table.name);
    else for (const name of sourcesOf(table)) unrepaired.add(name);
  const { rows } = await repairTables(run, names, watching);
  await saveBaselines(
    run.target,
    run.run,
    [...changed].map((table) => baselineOf(table, now, !unrepaired.has(table))),
  );
  return rows;
};

/** Far more than are made between the end of a round and the snapshot. */
const maxChangesToSnapshot = 50_000;

/**
 * A round reads rows as they are now, so a row may refer to a parent that is newer than the round. This brings the target to
 * one snapshot of the source, after which it refuses only rows that are at fault. The changes stay unconfirmed, because some
 * of them are newer than the snapshot.
 */
const applySnapshot = (run: OpenRun, following: Following, watching: Watching): Promise<unknown> =>
  withSource(run, async ({ source }) => {
    await source.holdSnapshot?.();
    const changes: ChangeSource = {
      ...following.changes,
      changes: () => following.changes.changes(maxChangesToSnapshot),
      confirm: async () => undefined,
      passed: async () => true,
    };
    return applyCaptured({ ...run, source }, { ...following, changes }, watching);
  });

/** One round of changes while the source is in use, with the repair of whatever capture has missed. */
export const applyRound = (run: OpenRun, watching: Watching): Promise<{ applied: number; lagMs: number }> =>
  withChanges(run, async (following) => {
    const repaired = await closeGaps(run, following, watching);
    const { applied, lagMs } = await applyCaptured(run, following, watching);
    if ((await waitingTables(run.target, run.run)).size > 0) await applySnapshot(run, following, watching);
    return { applied: applied + repaired, lagMs };
  });

/** Inside the freeze: the tables whose capture cannot be shown to be complete. */
export const tablesWithGaps = async (run: OpenRun, following: Following): Promise<TablePlan[]> => {
  const { baselines, changed } = await restoreCapture(run, following);
  return following.logged.filter((table) =>
    sourcesOf(table).some((name) => changed.has(name) || baselines.get(name)?.complete !== true),
  );
};

/**
 * MySQL leaves no trace of a TRUNCATE. The rows inserted since are captured, though, so once all changes are applied the
 * target has every row of the source, and equal counts show that it has no others.
 */
export const miscountedTables = async (run: OpenRun, tables: readonly TablePlan[]): Promise<TablePlan[]> => {
  if (run.plan.source.kind !== 'mysql') return [];
  const read = new Map((await totalsOf(run.target, run.run)).map((totals) => [totals.name, totals.read]));
  const counts = await countSmallTables(run, tables);
  const found: TablePlan[] = [];
  for (const table of tables) {
    const { from, where, name } = table;
    const rows =
      counts.get(name) ??
      (await run.source.count({
        table: from,
        columns: [],
        key: [],
        ...(where === undefined ? {} : { where }),
      }));
    if (rows !== read.get(name)) found.push(table);
  }
  return found;
};
