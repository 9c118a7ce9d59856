import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { type TableTotals, totalsOf } from '@perennial/connectors/database/ledger/totals';
import { acrossSessions, type Sessions } from '@perennial/connectors/database/postgres/across-sessions';
import { inBatches } from '@perennial/connectors/database/target/run-ddl';
import { verifyCount } from '@perennial/connectors/database/verify/verify-count';
import { type TouchedJob, verifyTouchedTables } from '@perennial/connectors/database/verify/verify-touched';
import { verifyWhole } from '@perennial/connectors/database/verify/verify-whole';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { countSmallTables } from './count-small-tables.ts';
import type { StepDeps } from './deps.ts';
import type { Heartbeat } from './heartbeat.ts';
import { copyLargeObjects } from './large-objects.ts';
import { loadName, type RunRef, skipping, stepOfRun } from './open-run.ts';
import { failedQuarantineChecks } from './quarantine-check.ts';
import { ledgerOf, measuredTables, type TableCheck } from './record-measured.ts';
import type { OpenRun } from './run-context.ts';
import { scopeChecks } from './scope.ts';
import { stepResultOf } from './step-result.ts';
import { targetSessions } from './target-sessions.ts';
import { verifyJobOf } from './verify-table.ts';

const tablesPerSession = 100;

const verifyBatch = async (
  run: OpenRun,
  sessions: Sessions,
  tables: readonly TablePlan[],
  totals: ReadonlyMap<string, TableTotals>,
  { signal, beat }: Heartbeat,
): Promise<TableCheck[]> => {
  const open = (table: string) => verifyJobOf(run, table, { signal, beat: (rows) => beat({ table, rows }) });
  const jobs: TouchedJob[] = [];
  const verifyTarget = async () => {
    for (const { name } of tables) {
      // Keeping a batch's mappers and their lookups would double the time spent on garbage collection.
      const { mapper: _, ...job } = await open(name);
      jobs.push(job);
    }
    const shares = await acrossSessions(sessions, jobs, (target, share) =>
      verifyTouchedTables(
        share.map((job) => ({ ...job, target })),
        totals,
      ),
    );
    return shares.flat();
  };
  const [counts, checks] = await Promise.all([countSmallTables(run, tables), verifyTarget()]);
  const results: TableCheck[] = [];
  for (const [i, job] of jobs.entries()) {
    const compared = checks[i] ?? (await verifyWhole(await open(job.name)));
    const count = await verifyCount(job, totals.get(job.name), counts.get(job.name));
    results.push(...[...compared, count].map((check) => ({ ...check, table: job.name })));
  }
  return results;
};

/** Each batch of tables is recorded while the next one is verified. */
const verifyAll = async (
  { reports }: StepDeps,
  { tenant, no }: RunRef,
  run: OpenRun,
  beats: Heartbeat,
): Promise<TableCheck[]> => {
  await createLedger(run.target);
  const all = await totalsOf(run.target, run.run);
  const totals = new Map(all.map((one) => [one.name, one]));
  const ledger = await ledgerOf(run, all);
  const verified: TableCheck[][] = [];
  const recordLast = (): Promise<void> =>
    reports.note(tenant, no, measuredTables(ledger, loadName, verified.at(-1) ?? []), { asBatch: true });
  const sessions = await targetSessions(run);
  for (const batch of inBatches(run.plan.tables, tablesPerSession * sessions.length)) {
    const [, checks] = await Promise.all([recordLast(), verifyBatch(run, sessions, batch, totals, beats)]);
    verified.push(checks);
  }
  await recordLast();
  return verified.flat();
};

/** Runs during downtime, so it only counts each table and reads the rows written since its full verification. */
export const verifyTouched =
  (deps: StepDeps): MigrationStepActivities['verifyTouched'] =>
  (of) =>
    stepOfRun(deps, skipping(of, 'sizes'), async (run, beats) => {
      // After this the scope check needs neither session, and can run while the tables are counted.
      await Promise.all([run.sourceInfo(), run.targetInfo()]);
      const [tables, scope] = await Promise.all([
        verifyAll(deps, of, run, beats),
        scopeChecks(deps, of, run),
      ]);
      const largeObjects = await copyLargeObjects(deps, of, run, beats.signal);
      return stepResultOf([...tables, ...largeObjects, ...scope, ...(await failedQuarantineChecks(run))]);
    });
