import { verifyWhole } from '@perennial/connectors/database/verify/verify-whole';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { type CheckResult, verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import { eachOfBatch } from './batch.ts';
import { countsOf } from './counts-of.ts';
import type { StepDeps } from './deps.ts';
import { loadName, stepOfRun } from './open-run.ts';
import { quarantineCheck } from './quarantine-check.ts';
import { recordTables } from './record-measured.ts';
import { verifyJobOf } from './verify-table.ts';

/** The checks of `verifyTable` for many small tables. */
export const verifyTables =
  (deps: StepDeps): MigrationStepActivities['verifyTables'] =>
  (of) =>
    stepOfRun(deps, of, async (run, beats) => {
      const results: (CheckResult & { table: string })[] = [];
      const answer = await eachOfBatch(of.tables, beats.signal, async (table) => {
        const compared = await verifyWhole(await verifyJobOf(run, table, beats));
        const checks = of.load === loadName ? [...compared, await quarantineCheck(run, table)] : compared;
        if (verdictOf(checks) !== 'passed') return { alone: true };
        results.push(...checks.map((check) => ({ ...check, table })));
        return { counts: await countsOf(run, table) };
      });
      await recordTables(deps, run, of, results);
      return answer;
    });
