/**
 * A rehearsal reads a source that is in use, one table after the other, and has no change capture. It therefore
 * quarantines rows whose parent came later, or whose unique value has moved, which the real load would not.
 * Reading their tables again from one snapshot leaves only the rows that are faulty in the source.
 */
import { reconcileTable } from '@perennial/connectors/database/delta/reconcile';
import { forgetSettled } from '@perennial/connectors/database/quarantine/forget-settled';
import { countOpenRows } from '@perennial/connectors/database/quarantine/list';
import { isKeyless } from '@perennial/domain/delivery/migration/plan/keyless';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { withSource } from './open-run.ts';
import { timingRules } from './quarantine-check.ts';
import { compareWithSource, type Watching } from './repair-tables.ts';
import { rereadTables } from './reread-tables.ts';
import type { OpenRun, OpenTarget } from './run-context.ts';

/** A plan's SQL queries and MyISAM tables are outside the snapshot, so one pass may quarantine new rows. */
const maxPasses = 5;

type Suspects = { tables: Set<string>; rows: number };

const suspectsOf = async ({ target, run }: OpenTarget): Promise<Suspects> => {
  const counts = (await countOpenRows(target, run)).filter(({ rule }) => timingRules.includes(rule));
  return {
    tables: new Set(counts.map(({ name }) => name)),
    rows: counts.reduce((sum, { rows }) => sum + rows, 0),
  };
};

/** These tables of the plan, and those that they refer to, at any depth. */
const withParents = async (run: OpenRun, names: ReadonlySet<string>): Promise<string[]> => {
  const involved = new Set(
    run.plan.tables
      .filter(({ name }) => names.has(name))
      .flatMap(({ to, splits = [] }) => [to, ...splits.map(({ into }) => into)]),
  );
  const keysOf = new Map((await run.targetInfo()).tables.map(({ name, foreignKeys }) => [name, foreignKeys]));
  for (const table of involved) for (const key of keysOf.get(table) ?? []) involved.add(key.table);
  return run.plan.tables.flatMap(({ name, to }) => (involved.has(to) ? [name] : []));
};

const rereadFromSnapshot = async (run: OpenRun, { tables }: Suspects, watching: Watching): Promise<void> => {
  const { signal } = watching;
  await run.source.holdSnapshot?.();
  const compared = await compareWithSource(run, await withParents(run, tables), watching);
  // A table that has not changed must still retry its quarantined rows.
  const stale = compared
    .filter(({ name, check }) => check.differing || tables.has(name))
    .map(({ check: { differing = new Map() }, ...table }) => ({ ...table, differing }));
  await rereadTables(run, stale, signal);
  for (const { name, open } of stale.filter((one) => isKeyless(one.open.table)))
    await reconcileTable({ ...run, ...open, name, signal, retriesQuarantined: true });
};

/** `reached` is called once the source is connected. */
export const catchUpRehearsal = async (
  target: OpenTarget,
  watching: Watching,
  reached: () => void,
): Promise<void> => {
  if (isFileSource(target.plan.source)) return;
  let suspects = await suspectsOf(target);
  for (let pass = 0; pass < maxPasses && suspects.rows > 0; pass += 1) {
    const before = suspects;
    await withSource(target, (run) => {
      reached();
      return rereadFromSnapshot(run, before, watching);
    });
    suspects = await suspectsOf(target);
    if (suspects.rows === before.rows) break;
  }
  await forgetSettled(target.target, target.run);
};
