import { deferWaiting, waitingDigests } from '@perennial/connectors/database/delta/defer-waiting';
import { waitingTables } from '@perennial/connectors/database/delta/lazy-delta';
import { joined } from '@perennial/connectors/database/delta/source/joined';
import { tableOf } from '@perennial/domain/delivery/migration/check/find';
import { tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import { applyCaptured, withChanges } from '../open-changes.ts';
import { changedOf, compareWithSource, type Watching } from '../repair-tables.ts';
import { rereadTables } from '../reread-tables.ts';
import type { OpenRun } from '../run-context.ts';

/**
 * The source is in use, so a re-read can meet rows whose parents are newer than the last round of changes. Only rows that
 * are refused again after another round stay quarantined. No changes are applied at the end, as they could again bring
 * rows that wait for these tables.
 */
const refresh = (run: OpenRun, names: readonly string[], watching: Watching): Promise<number> =>
  withChanges(run, async (following) => {
    const reread = async (): Promise<number> => {
      const changed = changedOf(await compareWithSource(run, names, watching));
      return (await rereadTables(run, changed, watching.signal)).rows;
    };
    let rows = await reread();
    const refused = await waitingDigests(run.target, run.run, names);
    if (refused.length > 0) {
      rows += (await applyCaptured(run, following, watching)).applied + (await reread());
      for (const name of names) await deferWaiting(run.target, { run: run.run, name }, refused);
    }
    await applyCaptured(run, { ...following, changes: joined([]) }, watching);
    return rows;
  });

/**
 * Merged rows, views and queries have no change capture and are normally re-read only inside the freeze. This re-reads them
 * earlier if other rows wait for them, as a new order line does for its header. `all` re-reads every one. Returns how
 * many rows changed.
 */
export const refreshDerived = async (run: OpenRun, watching: Watching, all: boolean): Promise<number> => {
  const source = await run.sourceInfo();
  const derived = run.plan.tables.filter(({ from, mergeOn }) => mergeOn || tableOf(source, from)?.view);
  if (derived.length === 0 || run.plan.loadOnly) return 0;
  const [waiting, target] = [await waitingTables(run.target, run.run), await run.targetInfo()];
  const needed = new Set(run.plan.tables.filter(({ name }) => waiting.has(name)).flatMap(tablesWritten));
  for (const table of needed)
    for (const key of tableOf(target, table)?.foreignKeys ?? []) needed.add(key.table);
  const names = derived.filter(({ to }) => all || needed.has(to)).map(({ name }) => name);
  return names.length === 0 ? 0 : refresh(run, names, watching);
};
