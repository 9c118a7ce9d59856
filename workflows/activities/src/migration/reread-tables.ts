/** Tables whose changes nobody has followed, and that are found to have some once the source stands still. */
import { compareKeys } from '@perennial/connectors/database/delta/compare-keys';
import { openDelta } from '@perennial/connectors/database/delta/open-delta';
import { reconcileTable } from '@perennial/connectors/database/delta/reconcile';
import type { Differing } from '@perennial/connectors/database/verify/verify-source';
import { tablesWritten } from '@perennial/domain/migration/check/reads';
import { isKeyless } from '@perennial/domain/migration/plan/keyless';
import type { Plan } from '@perennial/domain/migration/plan/rules';
import { deltaTable, dialectOf, saysKey } from './open-changes.ts';
import type { OpenRun } from './open-run.ts';
import type { OpenTable } from './open-table.ts';

export type Changed = { name: string; open: OpenTable; differing: Differing };

/** Whether each row of the target is known to be of one row of the source, and of no other table. */
const isOneToOne = (plan: Plan, { name, open }: Changed): boolean => {
  const { table, spec, writes, collisions } = open;
  const [main, ...parts] = writes;
  const { parentColumns = {} } = deltaTable({ name, open });
  return (
    plan.source.kind !== 'files' &&
    spec.key.length > 0 &&
    main.upsertKey.length > 0 &&
    collisions !== 'merge' &&
    saysKey(open) &&
    parts.every((part) => parentColumns[part.table]?.length === main.upsertKey.length) &&
    plan.tables.every((one) => one.name === name || !tablesWritten(one).includes(table.to))
  );
};

/**
 * Writes what has changed as any change is written: rows, quarantine and accounts together. Answers the tables it could do
 * that for; they have to be verified again.
 */
export const rereadTables = async (
  run: OpenRun,
  changed: readonly Changed[],
  signal: AbortSignal,
): Promise<{ names: string[]; rows: number }> => {
  const found = changed.filter((one) => isOneToOne(run.plan, one));
  const names = found.map(({ name }) => name);
  if (found.length === 0) return { names, rows: 0 };
  const delta = await openDelta(run.target, {
    run: run.run,
    schema: run.schema,
    owner: run.run,
    tables: found.map(deltaTable),
  });
  const followed = found.map(({ open }) => ({ table: open.table.from, key: open.spec.key }));
  const job = { source: run.source, signal, ...(await dialectOf(run, followed)) };
  const differing = new Map(found.map((one) => [one.name, one.differing]));
  return { names, rows: await compareKeys(delta, job, names, differing) };
};

/** The same for tables without a key. Files have to be as they were copied. */
export const reconcileTables: typeof rereadTables = async (run, changed, signal) => {
  const found = changed.filter(({ open }) => isKeyless(open.table) && run.plan.source.kind !== 'files');
  let rows = 0;
  for (const { name, open } of found) rows += await reconcileTable({ ...run, ...open, name, signal });
  return { names: found.map(({ name }) => name), rows };
};
