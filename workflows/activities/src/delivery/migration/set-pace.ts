import { setPace as set } from '@perennial/connectors/database/ledger/pace';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import type { StepDeps } from './deps.ts';
import { stepOfTarget } from './open-run.ts';
import { passed } from './step-result.ts';

/** Lanes look at it before their next chunk. */
export const setPace =
  (deps: StepDeps): MigrationStepActivities['setPace'] =>
  (of) =>
    stepOfTarget(deps, of, async ({ target, run }, _, reached) => {
      reached();
      await createLedger(target);
      await set(target, run, of);
      return passed();
    });
