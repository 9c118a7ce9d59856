/** Finds before anybody signs what would otherwise fail inside the freeze. */

import { smokeCheck } from '@perennial/connectors/database/cutover/smoke';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { redirect, usedLiveTables } from '@perennial/connectors/database/rehearsal/redirect';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { cutsOverIntoMysql } from '@perennial/domain/delivery/migration/plan/cuts-over-into-mysql';
import { smokeChecksOf } from '@perennial/domain/delivery/migration/plan/smoke';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { capped } from '../../platform/flow/capped.ts';
import { accountLoad } from './accounting/account.ts';
import { grantApplication } from './application.ts';
import { trySequences } from './compare-sequences.ts';
import { advanceTarget } from './counters.ts';
import { smokeInMysql } from './delivery/smoke.ts';
import type { StepDeps } from './deps.ts';
import { rehearseLargeObjects } from './large-objects.ts';
import { aliasOf } from './new-system.ts';
import { loadName, skipping, stepOfRun } from './open-run.ts';
import { quarantineFindings } from './quarantine-findings.ts';
import { recordChecks } from './record-measured.ts';
import { rehearseRollback } from './rehearse-rollback.ts';
import type { OpenRun } from './run-context.ts';
import { stepResultOf } from './step-result.ts';
import { noteUnmigrated } from './unmigrated.ts';

/** A check may ask which system is in service; in the cutover it runs after the switch. */
const pretendSwitch = (run: OpenRun): Promise<unknown> =>
  run.target.query(
    `INSERT INTO perennial.alias (name, side, run, fence) VALUES ($1, 'target', $2, 0) ON CONFLICT (name) DO UPDATE SET side = 'target'`,
    [aliasOf(run), run.run],
  );

const trySmokeChecks = async (run: OpenRun, isRehearsal: boolean): Promise<CheckResult[]> => {
  const { plan, target, schema, liveSchema } = run;
  const checks = smokeChecksOf(plan);
  const copy = { liveSchema, schema, tables: writtenTables(plan) };
  // A plan that is corrected while its rehearsal ends finds the copy gone. Its checks are tried on the load.
  if ((await textRows(target, 'SELECT FROM pg_namespace WHERE nspname = $1', [schema])).length === 0)
    return [];
  if (cutsOverIntoMysql(plan)) return smokeInMysql(run, isRehearsal ? 'rehearsal' : 'load');
  if (!isRehearsal && checks.some(({ sql }) => /\b(insert|merge)\b/i.test(sql))) await advanceTarget(run);
  const results: CheckResult[] = [];
  for (const check of checks) {
    const prepare = async (): Promise<string> => {
      await pretendSwitch(run);
      return isRehearsal ? redirect(target, copy, check) : check.sql;
    };
    const isMeaningless = async (): Promise<boolean> => isRehearsal && (await usedLiveTables(target, copy));
    results.push(await smokeCheck(target, check, { prepare, isMeaningless }));
  }
  return results;
};

/** Thresholds apply only to rehearsals. In the real load every quarantined row must be fixed or waived. */
export const checkLoad =
  (deps: StepDeps): MigrationStepActivities['checkLoad'] =>
  (of) =>
    stepOfRun(deps, skipping(of, 'sizes'), async (run) => {
      const isRehearsal = of.load !== loadName;
      const quarantined = isRehearsal ? await quarantineFindings(run) : [];
      // The go/no-go includes the reconciliation, so it is brought up to date.
      if (!isRehearsal) await deps.reports.note(of.tenant, of.no, (await accountLoad(run, of)).measured);
      const rollback = await rehearseRollback(run);
      const objects = isRehearsal
        ? await rehearseLargeObjects(run)
        : [...(await grantApplication(deps, of, run)), ...(await trySequences(run))];
      const smoke = await trySmokeChecks(run, isRehearsal);
      if (!isRehearsal) await noteUnmigrated(run);
      // The report's smoke checks are those of the cutover.
      if (isRehearsal) await recordChecks(deps, { ...of, part: 'smoke', checks: smoke });
      const findings = [
        ...stepResultOf([...rollback, ...objects]).findings,
        ...stepResultOf(smoke.filter(({ verdict }) => verdict !== 'skipped')).findings,
        ...quarantined,
      ];
      const verdict = findings.length === 0 ? 'passed' : 'failed';
      return { verdict, findings: capped(findings) };
    });
