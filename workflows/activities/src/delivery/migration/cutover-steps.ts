/** Steps of a cut-over. Each is fenced by its attempt: once that is undone, a step that comes late does nothing. */

import { createCutover, fenced, undoAttempt } from '@perennial/connectors/database/cutover/fence';
import { writeStates } from '@perennial/connectors/database/cutover/sequence-state';
import { planSequences, readUses } from '@perennial/connectors/database/cutover/sequences';
import { smokeCheck } from '@perennial/connectors/database/cutover/smoke';
import type {
  CutoverRef,
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { smokeChecksOf } from '@perennial/domain/delivery/migration/plan/smoke';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg, type Text } from '@perennial/messages/message';
import { grantApplication } from './application.ts';
import { compareSequences } from './compare-sequences.ts';
import { sourcePositions } from './counters.ts';
import { smokeInMysql } from './delivery/smoke.ts';
import type { StepDeps } from './deps.ts';
import { freezeLimitMs } from './freeze-limit.ts';
import { loadName, stepOfRun, withoutSchemas, withoutSurvey } from './open-run.ts';
import { recordChecks } from './record-measured.ts';
import type { OpenRun } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';
import { freezeSource, holdSource, switchBack, switchOver, undoSwitchOver } from './switch-over.ts';
import { targetSessions } from './target-sessions.ts';

type CutoverSteps = Pick<
  MigrationStepActivities,
  'freeze' | 'unfreeze' | 'setSequences' | 'flip' | 'unflip' | 'smoke'
>;

const refused = (id: string, evidence: Text): StepResult =>
  stepResultOf([{ level: 'L3', id, verdict: 'failed', ...asEvidence(evidence) }]);

const smokeChecks = (run: OpenRun): Promise<CheckResult[]> =>
  run.plan.target.kind === 'mysql'
    ? smokeInMysql(run, 'cutover')
    : Array.fromAsync(smokeChecksOf(run.plan), (check) => smokeCheck(run.target, check));

export const cutoverSteps = (deps: StepDeps): CutoverSteps => {
  const step = (of: CutoverRef, work: (run: OpenRun) => Promise<StepResult>): Promise<StepResult> =>
    stepOfRun(deps, of, async (run) => {
      await createCutover(run.target);
      return work(run);
    });
  return {
    freeze: (of) =>
      step(withoutSchemas(of), async (run) => {
        await fenced(run.target, run.run, of.fence, () => freezeSource(run, freezeLimitMs(run, of)));
        return passed();
      }),
    unfreeze: (of) =>
      step(withoutSchemas(of), async (run) => {
        await undoAttempt(run.target, run.run, of.fence);
        await run.source.freezing?.unfreeze(run.plan.cutover?.unfreeze);
        return passed();
      }),
    setSequences: (of) =>
      step(withoutSurvey(of), async (run) => {
        const { target, schema, plan } = run;
        // The comparison needs both catalogues.
        await Promise.all([run.sourceInfo(), run.targetInfo()]);
        const sessions = await targetSessions(run);
        const [positions, uses] = await Promise.all([
          sourcePositions(run),
          readUses(sessions, schema, writtenTables(plan)),
        ]);
        await fenced(target, run.run, of.fence, async () =>
          writeStates(target, await planSequences(target, schema, uses, positions)),
        );
        const checks = [
          ...(await compareSequences(deps, of, run, positions)),
          ...(await grantApplication(deps, of, run)),
        ];
        const counts = { sequences: uses.length };
        return checks.length === 0 ? passed({ counts }) : stepResultOf(checks, { counts });
      }),
    flip: (of) => step(withoutSchemas(of), (run) => switchOver(run, of.fence)),
    unflip: (of) =>
      step(withoutSchemas(of), (run) =>
        of.rollbackFence === undefined
          ? undoSwitchOver(run, of)
          : switchBack(run, of.fence, of.rollbackFence),
      ),
    smoke: (of) =>
      step(withoutSchemas(of), async (run) => {
        const results = await smokeChecks(run);
        await recordChecks(deps, { ...of, load: loadName, part: 'smoke', checks: results });
        const answer = results.length === 0 ? refused('smoke', msg('run.noSmoke')) : stepResultOf(results);
        if (answer.verdict !== 'passed') return answer;
        // A worker of an earlier release may have switched over without lifting the limit.
        return (await holdSource(run, of.fence)) ?? answer;
      }),
  };
};
