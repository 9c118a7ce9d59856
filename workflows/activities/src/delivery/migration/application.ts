import {
  type Access,
  grantPrivileges,
  missingPrivileges,
} from '@perennial/connectors/database/target/grants';
import { isRefusal } from '@perennial/connectors/database/target/run-ddl';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import type { StepDeps } from './deps.ts';
import { loadName, type RunRef } from './open-run.ts';
import { recordChecks } from './record-measured.ts';
import type { OpenRun } from './run-context.ts';

const grant = async ({ target }: OpenRun, access: Access): Promise<Omit<CheckResult, 'level' | 'id'>> => {
  const name = access.role;
  try {
    await grantPrivileges(target, access);
    const [privilege] = await missingPrivileges(target, access);
    return privilege === undefined
      ? { verdict: 'passed', ...evidenceOf('scope.granted', { name }) }
      : { verdict: 'failed', ...evidenceOf('scope.notGranted', { name, privilege }) };
  } catch (error) {
    if (!isRefusal(error)) throw error;
    return { verdict: 'failed', ...evidenceOf('scope.grantRefused', { name, reason: error.message }) };
  }
};

/** Gives the application's role the privileges that the plan names, and checks them. Idempotent. */
export const grantApplication = async (deps: StepDeps, of: RunRef, run: OpenRun): Promise<CheckResult[]> => {
  const { application, sequences = [] } = run.plan;
  if (application?.grants === undefined) return [];
  const grants = application.grants.map(({ privileges, tables = writtenTables(run.plan) }) => ({
    privileges,
    tables,
  }));
  const access = { schema: run.schema, role: application.role, grants, sequences };
  const checks: CheckResult[] = [{ level: 'L0', id: 'privileges', ...(await grant(run, access)) }];
  await recordChecks(deps, { ...of, load: loadName, part: 'privileges', checks });
  return checks;
};
