/** Finds what was written in a source database while the reconciliation awaited its signature. */
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { msg } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import { type RunRef, stepOfTarget, storedPlan, withSource } from './open-run.ts';
import { compareWithSource } from './repair-tables.ts';
import { lastMeasured } from './scope.ts';
import { checkFiles, limitProof } from './source-files.ts';
import { passed, stopped } from './step-result.ts';

/** The old system may have been shut down by now. The proof then holds as of the last comparison. */
const checkDatabase = (deps: StepDeps, of: RunRef): Promise<StepResult> =>
  stepOfTarget(deps, of, async (target, beats, reached) => {
    reached();
    let isOpen = false;
    try {
      const compared = await withSource(target, (run) => {
        isOpen = true;
        return compareWithSource(
          run,
          run.plan.tables.map(({ name }) => name),
          beats,
        );
      });
      const tables = compared.flatMap(({ name, check }) => (check.verdict === 'passed' ? [] : name));
      return tables.length === 0 ? passed() : stopped(msg('reload.sourceChanged', { tables, no: of.no }));
    } catch (error) {
      const last = isOpen ? undefined : await lastMeasured(deps, of, 'comparison');
      if (!last) throw error;
      await limitProof(deps, of, msg('reload.sourceGone', { time: new Date(last.at).toISOString() }));
      return passed();
    }
  });

export const checkSource =
  (deps: StepDeps): MigrationStepActivities['checkFiles'] =>
  async (of) =>
    isFileSource((await storedPlan(deps, of)).source) ? checkFiles(deps)(of) : checkDatabase(deps, of);
