import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { accountsOf } from '../counts-of.ts';
import type { StepDeps } from '../deps.ts';
import { loadName, stepOfRun } from '../open-run.ts';
import { passed, stepResultOf } from '../step-result.ts';
import { accountLoad } from './account.ts';

/** Measures what the customer is about to sign. Rows may have been fixed since the verification. */
export const reconcile =
  (deps: StepDeps): MigrationStepActivities['reconcile'] =>
  (of) =>
    stepOfRun(deps, of, async (run) => {
      const { checks, measured } = await accountLoad(run, { load: loadName });
      await deps.reports.note(of.tenant, of.no, measured);
      const more = { accounts: await accountsOf(run) };
      return checks.length === 0 ? passed(more) : stepResultOf(checks, more);
    });
