import { verifyInvariant } from '@perennial/connectors/database/verify/verify-invariant';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { accountLoad } from './accounting/account.ts';
import type { StepDeps } from './deps.ts';
import { mappingChecks } from './mapping/checks.ts';
import { stepOfRun, withoutSchemas } from './open-run.ts';
import { querySource, queryTarget } from './query-sides.ts';
import { recordChecks } from './record-measured.ts';
import type { OpenRun } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';

export const invariantsOf = async (run: OpenRun): Promise<CheckResult[]> => {
  const results: CheckResult[] = [];
  for (const invariant of run.plan.verify.invariants ?? [])
    results.push(await verifyInvariant(invariant, queryTarget(run), querySource(run)));
  return [...results, ...(await mappingChecks(run))];
};

/** Passes if the plan has no invariants. */
export const verifyInvariants =
  (deps: StepDeps): MigrationStepActivities['verifyInvariants'] =>
  (of) =>
    stepOfRun(deps, withoutSchemas(of), async (run) => {
      const { checks, measured } = await accountLoad(run, of);
      await deps.reports.note(of.tenant, of.no, measured);
      const results = [...(await invariantsOf(run)), ...checks];
      await recordChecks(deps, { ...of, part: 'invariants', checks: results });
      return results.length === 0 ? passed() : stepResultOf(results);
    });
