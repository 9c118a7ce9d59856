import { createCutover, undoAttempt } from '@perennial/connectors/database/cutover/fence';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { asEvidence, msg } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import { withNewSystem } from './new-system.ts';
import { stepOfRun, withoutSchemas } from './open-run.ts';
import type { OpenRun } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';
import { freezeSource, hasBuiltInFreeze, rollbackFenceName } from './switch-over.ts';

const stopRollback = async (run: OpenRun, fence: number): Promise<StepResult> => {
  await createCutover(run.target);
  await undoAttempt(run.target, rollbackFenceName(run), fence);
  const isSwitchedBack = (await withNewSystem(run, (system) => system.side())) === 'source';
  // The switch reopens the old system first, and may have been interrupted there.
  if (!isSwitchedBack && hasBuiltInFreeze(run)) await freezeSource(run);
  return passed({ counts: { switchedBack: Number(isSwitchedBack) } });
};

/** The alias in the target says which system is in use, whatever the stored record knows. */
export const findLiveSystem =
  (deps: StepDeps): MigrationStepActivities['findLiveSystem'] =>
  (of) =>
    stepOfRun(deps, withoutSchemas(of), async (run) => {
      if (of.rollbackFence !== undefined) return stopRollback(run, of.rollbackFence);
      if (!(await withNewSystem(run, (system) => system.hasSwitched()))) return passed();
      return stepResultOf([
        { level: 'L0', id: 'switched', verdict: 'failed', ...asEvidence(msg('run.switchedUnrecorded')) },
      ]);
    });
