/** Writes the rows in which a table was found to differ from the source. */

import { compareKeys } from '@perennial/connectors/database/delta/compare-keys';
import { openDelta } from '@perennial/connectors/database/delta/open-delta';
import { reconcileTable } from '@perennial/connectors/database/delta/reconcile';
import { regroupTable } from '@perennial/connectors/database/delta/regroup';
import type { Differing } from '@perennial/connectors/database/verify/verify-source';
import { isKeyless } from '@perennial/domain/delivery/migration/plan/keyless';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { canRegroup, canRepair, deltaTable } from './delta-table.ts';
import { dialectOf } from './open-changes.ts';
import type { OpenTable } from './open-table.ts';
import { resealCascaded } from './reseal-cascaded.ts';
import type { OpenRun } from './run-context.ts';

export type Changed = { name: string; open: OpenTable; differing: Differing };

/**
 * Applies the differences like captured changes, updating rows, quarantine and counts together. Returns the
 * repaired tables, which must be verified again.
 */
export const rereadTables = async (
  run: OpenRun,
  changed: readonly Changed[],
  signal: AbortSignal,
): Promise<{ names: string[]; rows: number }> => {
  const found = changed.filter(({ open }) => canRepair(run.plan, open) || canRegroup(run, open));
  const names = found.map(({ name }) => name);
  if (found.length === 0) return { names, rows: 0 };
  const { tables } = await run.targetInfo();
  const delta = await openDelta(run.target, {
    run: run.run,
    schema: run.schema,
    owner: run.run,
    tables: found.map(({ open }) => deltaTable(open, tables)),
  });
  const job = { source: run.source, signal, ...(await dialectOf(run)) };
  const differing = new Map(found.map((one) => [one.name, one.differing]));
  let rows = await compareKeys(
    delta,
    job,
    delta.tables.filter(({ regrouped }) => !regrouped).map(({ name }) => name),
    differing,
  );
  for (const table of delta.tables.filter(({ regrouped }) => regrouped))
    rows += await regroupTable({ ...run, ...table, merges: table.collisions === 'merge', signal }, table);
  await resealCascaded(run, signal);
  return { names, rows };
};

/** Like `rereadTables`, for keyless tables. Skips file sources, which must not change after the copy. */
export const reconcileTables: typeof rereadTables = async (run, changed, signal) => {
  const found = changed.filter(({ open }) => isKeyless(open.table) && !isFileSource(run.plan.source));
  let rows = 0;
  for (const { name, open } of found) rows += await reconcileTable({ ...run, ...open, name, signal });
  return { names: found.map(({ name }) => name), rows };
};
