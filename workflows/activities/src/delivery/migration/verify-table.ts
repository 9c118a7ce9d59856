import type { CompareSides } from '@perennial/connectors/database/verify/compare-sides';
import { verifyTable as verify } from '@perennial/connectors/database/verify/verify-table';
import { verifyWhole } from '@perennial/connectors/database/verify/verify-whole';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import type { StepDeps } from './deps.ts';
import { loadName, stepOfRun } from './open-run.ts';
import { openTable } from './open-table.ts';
import { quarantineCheck } from './quarantine-check.ts';
import { recordTables } from './record-measured.ts';
import type { OpenRun } from './run-context.ts';
import { stepResultOf } from './step-result.ts';

type Watching = { signal: AbortSignal; beat?: (rows: number) => void };

export const verifyJobOf = async (run: OpenRun, name: string, watching: Watching): Promise<CompareSides> => {
  const { spec, mapper, writes, collisions, sourceTable } = await openTable(run, name);
  return {
    run: run.run,
    name,
    level: run.plan.verify.level,
    source: run.source,
    spec,
    mapper,
    target: run.target,
    connect: run.connect,
    schema: run.schema,
    writes,
    merges: collisions === 'merge',
    estimate: sourceTable.rows,
    ...watching,
  };
};

/** Runs one table's checks at the plan's level without storing anything. */
export const checksOf = async (run: OpenRun, name: string, watching: Watching) =>
  verify(await verifyJobOf(run, name, watching));

/** A rehearsal only counts quarantined rows. The real load blocks until each is fixed or waived. */
export const verifyTable =
  (deps: StepDeps): MigrationStepActivities['verifyTable'] =>
  (of) =>
    stepOfRun(deps, of, async (run, beats) => {
      const compared = await verifyWhole(await verifyJobOf(run, of.table, beats));
      const checks = of.load === loadName ? [...compared, await quarantineCheck(run, of.table)] : compared;
      await recordTables(
        deps,
        run,
        of,
        checks.map((check) => ({ ...check, table: of.table })),
      );
      return stepResultOf(checks);
    });
