/** Brings the ledger up to date with rows that the target's own foreign keys have changed. */
import { cascadedTables, recordCascaded } from '@perennial/connectors/database/delta/cascades';
import { resealTable } from '@perennial/connectors/database/delta/reseal';
import { tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { canRegroup, canRepair } from './delta-table.ts';
import { openTable } from './open-table.ts';
import type { OpenRun } from './run-context.ts';

const writing = ({ plan }: OpenRun, tables: { has: (name: string) => boolean }): TablePlan[] =>
  plan.tables.filter((table) => tablesWritten(table).some((name) => tables.has(name)));

/** Their ledger says what the target holds, not what the source does, so they are compared inside the freeze. */
export const cascadedPlans = async (run: OpenRun): Promise<TablePlan[]> =>
  writing(run, await cascadedTables(run.target, run.run));

export const resealCascaded = async (run: OpenRun, signal: AbortSignal): Promise<void> => {
  const noted = await cascadedTables(run.target, run.run);
  const changed = new Set([...noted].flatMap(([table, resealed]) => (resealed ? [] : [table])));
  if (changed.size === 0) return;
  const { tables } = await run.targetInfo();
  // The set grows while it is walked: a cascade goes on where a foreign key's own columns are referred to.
  for (const parent of changed) {
    const columns =
      tables.find(({ name }) => name === parent)?.foreignKeys.flatMap((key) => key.columns) ?? [];
    for (const { name, foreignKeys } of tables)
      if (
        foreignKeys.some((key) => key.table === parent && key.references.some((one) => columns.includes(one)))
      )
        changed.add(name);
  }
  for (const { name } of writing(run, changed)) {
    const open = await openTable(run, name);
    if (canRepair(run.plan, open) || canRegroup(run, open) || open.writes[0].upsertKey.length === 0)
      await resealTable(run.target, { ...run, name, writes: open.writes, signal });
  }
  await recordCascaded(run.target, run.run, changed, true);
};
