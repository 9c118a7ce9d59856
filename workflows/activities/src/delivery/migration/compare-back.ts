/** Compares the old system with the new one for a rollback. */
import { mirrorState, updateMirror } from '@perennial/connectors/database/delivery/mirror-state';
import type { ReverseTable } from '@perennial/connectors/database/delta/reverse/reverse-table';
import { type VerifyBack, verifyBack } from '@perennial/connectors/database/delta/reverse/verify-back';
import { openSource } from '@perennial/connectors/database/open-source';
import { tableNamed } from '@perennial/domain/delivery/migration/schema-info/table-named';
import type { Heartbeat } from './heartbeat.ts';
import { dialectOf } from './open-changes.ts';
import type { TableCheck } from './record-measured.ts';
import { oldSystem, openReversePlan } from './reverse-plan.ts';
import type { OpenRun } from './run-context.ts';

type Sides = Omit<VerifyBack, 'tables' | 'level'>;

export const withSides = async <T>(
  run: OpenRun,
  { signal, beat }: Heartbeat,
  work: (sides: Sides) => Promise<T>,
): Promise<T> => {
  const { source, schema, target: ledger } = run;
  const fresh = await openSource({ ...run.plan.target, kind: 'postgres', schema }, run.url);
  try {
    return await work({
      run: run.run,
      source,
      ledger,
      fresh,
      schema,
      signal,
      beat,
      ...(await dialectOf(run)),
    });
  } finally {
    await fresh.close();
  }
};

const hasPassed = (checks: readonly TableCheck[]): boolean =>
  checks.every(({ verdict }) => verdict === 'passed');

/**
 * A mirror changes only in rows that are then replicated, and so does the frozen old system, unless its cascades or triggers
 * write the table. The other rows of a table can therefore be compared while users still work.
 */
export const compareBeforeFreeze = async (run: OpenRun, late: boolean, beats: Heartbeat): Promise<void> => {
  await updateMirror(run.target, { comparedBack: [] });
  const { carried } = await openReversePlan(run, late);
  if (carried.length === 0) return;
  const [old, { tables, engine }] = [await oldSystem(run), await run.sourceInfo()];
  await old.close();
  const isStable = ({ spec: { table } }: ReverseTable): boolean => {
    const info = tableNamed(tables, table);
    const mayCascade = engine === 'mysql' ? info?.changedByCascade : info?.foreignKeys.length !== 0;
    return !mayCascade && old.sideEffects.every(({ into }) => into !== table);
  };
  const checks = await withSides(run, beats, (sides) =>
    verifyBack({ ...sides, tables: carried.filter(isStable), level: run.plan.verify.level }),
  );
  const comparedBack = [...Map.groupBy(checks, ({ table }) => table)].flatMap(([table, own]) =>
    hasPassed(own) ? table : [],
  );
  await updateMirror(run.target, { comparedBack });
};

/** Inside the freeze. Of a table that was compared before, only the written rows are read again, and the others are counted. */
export const compareBack = async (
  run: OpenRun,
  sides: Sides,
  tables: readonly ReverseTable[],
): Promise<TableCheck[]> => {
  const { comparedBack = [] } = run.plan.target.kind === 'mysql' ? await mirrorState(run.target) : {};
  const results: TableCheck[] = [];
  for (const table of tables) {
    const job = { ...sides, tables: [table] };
    const quick = comparedBack.includes(table.name) ? await verifyBack({ ...job, level: 'L0' }) : undefined;
    results.push(
      ...(quick && hasPassed(quick) ? quick : await verifyBack({ ...job, level: run.plan.verify.level })),
    );
  }
  return results;
};
