import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import { inBatches } from '@perennial/connectors/database/target/run-ddl';
import { verifyCount } from '@perennial/connectors/database/verify/verify-count';
import type { VerifyTable } from '@perennial/connectors/database/verify/verify-table';
import { verifyTouchedTables } from '@perennial/connectors/database/verify/verify-touched';
import type { MigrationStepActivities } from '@perennial/definitions/migration/activities';
import type { CheckResult } from '@perennial/domain/migration/verdict/rules';
import { countSmallTables } from './count-small-tables.ts';
import type { StepDeps } from './deps.ts';
import type { Heartbeat } from './heartbeat.ts';
import { copyLargeObjects } from './large-objects.ts';
import { loadName, skipping, stepOfRun } from './open-run.ts';
import { recordTables } from './record-measured.ts';
import type { OpenRun } from './run-context.ts';
import { scopeChecks } from './scope.ts';
import { stepResultOf } from './step-result.ts';
import { verifyJobOf } from './verify-table.ts';

type Verified = { job: Parameters<typeof verifyCount>[0]; checks: CheckResult[] };

const verifyTarget = async (run: OpenRun, { signal, beat }: Heartbeat): Promise<Verified[]> => {
  const verified: Verified[] = [];
  for (const batch of inBatches(run.plan.tables)) {
    const jobs: VerifyTable[] = [];
    for (const { name: table } of batch)
      jobs.push(await verifyJobOf(run, table, { signal, beat: (rows) => beat({ table, rows }) }));
    const checks = await verifyTouchedTables(jobs);
    // The jobs' mappers are not kept, since there may be thousands.
    for (const [i, { name, source, spec, target }] of jobs.entries())
      verified.push({ job: { run: run.run, name, source, spec, target }, checks: checks[i] ?? [] });
  }
  return verified;
};

/**
 * Runs during downtime, so it only counts each table and reads the rows written since its full verification.
 */
export const verifyTouched =
  (deps: StepDeps): MigrationStepActivities['verifyTouched'] =>
  (of) =>
    stepOfRun(deps, skipping(of, 'sizes'), async (run, beats) => {
      const totals = new Map((await totalsOf(run.target, run.run)).map((one) => [one.name, one]));
      const [verified, counts] = await Promise.all([
        verifyTarget(run, beats),
        countSmallTables(run, run.plan.tables),
      ]);
      const results: (CheckResult & { table: string })[] = [];
      for (const { job, checks } of verified) {
        const count = await verifyCount(job, totals.get(job.name), counts.get(job.name));
        results.push(...[...checks, count].map((check) => ({ ...check, table: job.name })));
      }
      const [scope] = await Promise.all([
        scopeChecks(deps, of, run),
        recordTables(deps, run, { ...of, load: loadName }, results),
      ]);
      const largeObjects = await copyLargeObjects(deps, of, run, beats.signal);
      return stepResultOf([...results, ...largeObjects, ...scope]);
    });
