/** Adds the work on the target's schema to the steps before the load, around each round of changes, and after the load. */
import { suspendCycles } from '@perennial/connectors/database/target/constraints';
import { createDdlLedger, hasDdlLedger } from '@perennial/connectors/database/target/ledger';
import { pendingOf, runScript } from '@perennial/connectors/database/target/run-ddl';
import type { MigrationStepActivities } from '@perennial/definitions/migration/activities';
import { statementsOf } from '@perennial/domain/migration/target/statements';
import { completeTarget, prepareTarget, unlessDdlRefused } from './complete-target.ts';
import type { StepDeps } from './deps.ts';
import { type RunRef, stepOfRun, stepOfTarget, withoutSchemas } from './open-run.ts';
import { recordChecks } from './record-measured.ts';
import type { OpenTarget } from './run-context.ts';
import { passed, stepResultOf, withFindingsOf } from './step-result.ts';

export const withTargetSchema = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => {
  const inTarget = <T>(of: RunRef, work: (target: OpenTarget) => Promise<T>): Promise<T> =>
    stepOfTarget(deps, of, (target, _, reached) => {
      reached();
      return work(target);
    });
  const suspend = (of: RunRef): Promise<void> => inTarget(of, (run) => suspendCycles(run.target, run));
  const startDelta: MigrationStepActivities['startDelta'] = async (of) => {
    const loadOnly = await inTarget(of, async (run) => {
      await createDdlLedger(run.target);
      await runScript(run.target, run, statementsOf(run.plan.createTarget?.beforeLoad));
      return run.plan.loadOnly;
    });
    await stepOfRun(deps, of, prepareTarget);
    await suspend(of);
    return loadOnly ? passed() : steps.startDelta(of);
  };
  return {
    ...steps,
    startDelta: (of) => unlessDdlRefused(startDelta(of)),
    applyDelta: (of) => suspend(of).then(() => steps.applyDelta(of)),
    lastDelta: (of) => suspend(of).then(() => steps.lastDelta(of)),
    stopDelta: async (of) => {
      // Capture starts only once all tables exist.
      const isUnfinished = await inTarget(of, async ({ plan, target, run }) => {
        const script = statementsOf(plan.createTarget?.beforeLoad);
        return ((await hasDdlLedger(target)) ? await pendingOf(target, run, script) : script).length > 0;
      });
      return isUnfinished ? passed() : steps.stopDelta(of);
    },
    verifyInvariants: async (of) => {
      // Only before the freeze are rows mapped, to tell whether a violation is still in the source.
      const checks = await stepOfRun(deps, of.frozen ? withoutSchemas(of) : of, (run, { signal }) => {
        const isLast = run.plan.loadOnly === true && run.schema === run.liveSchema;
        return completeTarget(run, { final: of.frozen === true || isLast, signal });
      });
      await recordChecks(deps, { ...of, part: 'constraints', checks });
      return withFindingsOf(stepResultOf(checks), await steps.verifyInvariants(of));
    },
  };
};
