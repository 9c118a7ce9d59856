import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import { inBatches } from '@perennial/connectors/database/target/run-ddl';
import { verifyCount } from '@perennial/connectors/database/verify/verify-count';
import type { VerifyTable } from '@perennial/connectors/database/verify/verify-table';
import { verifyTouchedTables } from '@perennial/connectors/database/verify/verify-touched';
import type { MigrationStepActivities } from '@perennial/definitions/migration/activities';
import type { CheckResult } from '@perennial/domain/migration/verdict/rules';
import { countSmallTables } from './count-small-tables.ts';
import type { StepDeps } from './deps.ts';
import { copyLargeObjects } from './large-objects.ts';
import { loadName, skipping, stepOfRun } from './open-run.ts';
import { recordTables } from './record-measured.ts';
import { scopeChecks } from './scope.ts';
import { stepResultOf } from './step-result.ts';
import { verifyJobOf } from './verify-table.ts';

/**
 * Runs during downtime, so it only counts each table and reads the rows written since its full verification.
 */
export const verifyTouched =
  (deps: StepDeps): MigrationStepActivities['verifyTouched'] =>
  (of) =>
    stepOfRun(deps, skipping(of, 'sizes'), async (run, { signal, beat }) => {
      const results: (CheckResult & { table: string })[] = [];
      const totals = new Map((await totalsOf(run.target, run.run)).map((one) => [one.name, one]));
      for (const batch of inBatches(run.plan.tables)) {
        const jobs: VerifyTable[] = [];
        for (const { name: table } of batch)
          jobs.push(await verifyJobOf(run, table, { signal, beat: (rows) => beat({ table, rows }) }));
        const [verified, counts] = await Promise.all([
          verifyTouchedTables(jobs),
          countSmallTables(run, batch),
        ]);
        for (const [i, job] of jobs.entries()) {
          const checks = [
            ...(verified[i] ?? []),
            await verifyCount(job, totals.get(job.name), counts.get(job.name)),
          ];
          results.push(...checks.map((check) => ({ ...check, table: job.name })));
        }
      }
      await recordTables(deps, run, { ...of, load: loadName }, results);
      const largeObjects = await copyLargeObjects(deps, of, run, signal);
      return stepResultOf([...results, ...largeObjects, ...(await scopeChecks(deps, of, run))]);
    });
