/** Adds the work on the target's schema to the steps before and after the load. */
import { suspendCycles } from '@perennial/connectors/database/target/constraints';
import { createDdlLedger, hasDdlLedger } from '@perennial/connectors/database/target/ledger';
import { pendingOf, runScript } from '@perennial/connectors/database/target/run-ddl';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { statementsOf } from '@perennial/domain/delivery/migration/target/statements';
import { completeTarget, prepareTarget, unlessDdlRefused } from './complete-target.ts';
import type { StepDeps } from './deps.ts';
import { stepOfRun, stepOfTarget, withoutSchemas, withoutSurvey, withSource } from './open-run.ts';
import { recordChecks } from './record-measured.ts';
import { passed, stepResultOf, withFindingsOf } from './step-result.ts';

export const withTargetSchema = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => {
  const startDelta: MigrationStepActivities['startDelta'] = async (of) => {
    const loadOnly = await stepOfTarget(deps, withoutSurvey(of), async (open, _, reached) => {
      await createDdlLedger(open.target);
      await runScript(open.target, open, statementsOf(open.plan.createTarget?.beforeLoad));
      await withSource(open, (run) => {
        reached();
        return prepareTarget(run);
      });
      await suspendCycles(open.target, open);
      return open.plan.loadOnly;
    });
    return loadOnly ? passed() : steps.startDelta(of);
  };
  return {
    ...steps,
    startDelta: (of) => unlessDdlRefused(startDelta(of)),
    stopDelta: async (of) => {
      // Capture starts only once all tables exist.
      const isUnfinished = await stepOfTarget(deps, of, async ({ plan, target, run }, _, reached) => {
        reached();
        const script = statementsOf(plan.createTarget?.beforeLoad);
        return ((await hasDdlLedger(target)) ? await pendingOf(target, run, script) : script).length > 0;
      });
      return isUnfinished ? passed() : steps.stopDelta(of);
    },
    verifyInvariants: async (of) => {
      // Only before the freeze are rows mapped, to tell whether a violation is still in the source.
      const checks = await stepOfRun(
        deps,
        of.frozen ? withoutSchemas(of) : withoutSurvey(of),
        (run, { signal }) => {
          const isLast = run.plan.loadOnly === true && run.schema === run.liveSchema;
          return completeTarget(run, { final: of.frozen === true || isLast, signal });
        },
      );
      await recordChecks(deps, { ...of, part: 'constraints', checks });
      return withFindingsOf(stepResultOf(checks), await steps.verifyInvariants(of));
    },
  };
};
