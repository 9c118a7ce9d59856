/** After switchover: replicates the new system's writes to the old one, or at least records them. */

import { createCutover, fenced, undoAttempt } from '@perennial/connectors/database/cutover/fence';
import { allowEmptying } from '@perennial/connectors/database/cutover/freeze';
import { switchListed } from '@perennial/connectors/database/cutover/suspend-triggers';
import { CannotFollow } from '@perennial/connectors/database/delta/ports';
import {
  countLaterWrites,
  createLaterWrites,
  saveCaptureEnd,
  settledUpTo,
} from '@perennial/connectors/database/delta/reverse/later-writes';
import {
  type Following,
  recordChanges,
  replicateBack,
} from '@perennial/connectors/database/delta/reverse/replicate-back';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import type { LaterWriteState } from '@perennial/domain/delivery/migration/back/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { asEvidence, evidenceIn } from '@perennial/messages/message';
import { permanentFailure } from '../../platform/flow/failure.ts';
import type { StepDeps } from './deps.ts';
import type { Heartbeat } from './heartbeat.ts';
import { dialectOf } from './open-changes.ts';
import { skipping, stepOfRun, withoutSurvey } from './open-run.ts';
import { newChanges, oldSystem, openCapturePlan, openReversePlan, waitingWrites } from './reverse-plan.ts';
import { reverseStalls, stalledChecks } from './reverse-stalls.ts';
import type { OpenRun } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';

type ReverseSteps = Pick<
  MigrationStepActivities,
  'startReverse' | 'applyReverse' | 'closeReverse' | 'stopReverse'
>;

const countsOf = async (run: OpenRun, applied: number, lagMs = 0): Promise<StepResult> => {
  const all = await countLaterWrites(run.target, run.run);
  const sum = (state: LaterWriteState): number =>
    all.reduce((total, one) => total + (one.state === state ? one.rows : 0), 0);
  const counts = { carried: sum('carried'), held: sum('held'), listed: sum('listed') };
  return passed({ counts: { applied, lagMs, caughtUp: 1, ...counts } });
};

/** Most rounds have no work; this check avoids opening the old system and the plan's tables. */
const isQuiet = async (run: OpenRun): Promise<boolean> => {
  await createLaterWrites(run.target);
  const counts = await countLaterWrites(run.target, run.run);
  if (counts.some(({ state }) => state === 'held')) return false;
  return (await waitingWrites(run, 1)).length === 0;
};

/** Replicates or records all writes committed in the new system before the call. */
const reverseRound = async (
  run: OpenRun,
  late: boolean,
  { signal, beat }: Heartbeat,
): Promise<StepResult> => {
  if (await isQuiet(run)) return countsOf(run, 0);
  const way = await openReversePlan(run, late);
  const changes = await newChanges(run, way);
  let lagMs = 0;
  const measure: Following['beat'] = (progress) => {
    lagMs = Math.max(lagMs, progress.lagMs ?? 0);
    beat(progress);
  };
  const following = { run: run.run, ledger: run.target, changes, signal, beat: measure };
  try {
    if (late || (way.carried.length === 0 && way.broken.length === 0) || isFileSource(run.plan.source)) {
      const told = await recordChanges({
        ...following,
        tables: [...way.listed, ...way.broken.map(({ table }) => table)],
      });
      return await countsOf(run, told, lagMs);
    }
    const old = await oldSystem(run);
    try {
      const told = await replicateBack({
        ...following,
        ...(await dialectOf(run)),
        source: run.source,
        schema: run.schema,
        old,
        tables: way.carried,
        listed: way.listed,
        broken: way.broken,
      });
      return await countsOf(run, told, lagMs);
    } finally {
      await old.close();
    }
  } finally {
    await changes.close();
  }
};

/** A round after which nothing is retried: it fails rather than leave the writes of a stalled table behind. */
export const lastReverseRound = async (run: OpenRun, beats: Heartbeat): Promise<StepResult> => {
  const answer = await reverseRound(run, false, beats);
  const [stalled] = await stalledChecks(run);
  if (stalled) throw permanentFailure(evidenceIn(stalled), 'migration.stalled');
  return answer;
};

export const reverseSteps = (deps: StepDeps): ReverseSteps => ({
  startReverse: (of) =>
    stepOfRun(deps, skipping(of, 'sizes', 'objects'), async (run) => {
      await Promise.all([run.sourceInfo(), run.targetInfo()]);
      const way = await openCapturePlan(run);
      const changes = await newChanges(run, way);
      try {
        const [broken] = way.broken;
        if (broken) throw new CannotFollow({ message: broken.reason });
        await createCutover(run.target);
        // The freeze may reach its limit meanwhile. Capture that outlived the back-out would record the run's own writes.
        await fenced(await run.connect(), run.run, of.fence, async () => {
          await changes.begin();
          await switchListed(run.target, run.run, 'ENABLE');
        });
        // Test write access to the old system before the cutover relies on it.
        if (way.carried.length > 0) await (await oldSystem(run)).close();
        return passed({ counts: { carried: way.carried.length, listed: way.listed.length } });
      } catch (error) {
        if (!(error instanceof CannotFollow)) throw error;
        return stepResultOf([{ level: 'L0', id: 'reverse', verdict: 'failed', ...asEvidence(error.text) }]);
      } finally {
        await changes.close();
      }
    }),
  applyReverse: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run, beats) => {
      const answer = await reverseRound(run, of.late, beats);
      // After the window nothing is replicated, so nothing can stall.
      const { findings } = stepResultOf(of.late ? [] : await reverseStalls(run));
      return { ...answer, stalled: findings.map((finding) => ({ ...finding, id: 'reverse.stalled' })) };
    }),
  closeReverse: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run, beats) => {
      await createLaterWrites(run.target);
      const until = await settledUpTo(run.target);
      const answer = await lastReverseRound(run, beats);
      await saveCaptureEnd(run.target, run.run, until);
      if ((await openCapturePlan(run)).carried.length > 0) await (await oldSystem(run)).end();
      return answer;
    }),
  stopReverse: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run) => {
      await createCutover(run.target);
      await undoAttempt(run.target, run.run, of.fence);
      const way = await openCapturePlan(run, of.late);
      const mayHaveWritten =
        way.broken.length > 0 && !of.late && run.plan.rollback?.strategy === 'reverse-delta';
      if (way.carried.length > 0 || mayHaveWritten) await (await oldSystem(run)).end();
      await (await newChanges(run, way)).end();
      await allowEmptying(run.target);
      return passed();
    }),
});
