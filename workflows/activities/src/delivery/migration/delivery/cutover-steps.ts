/** Adds a MySQL target's part to the steps of a cutover and a rollback, which otherwise see only its mirror. */

import type { TargetPort } from '@perennial/connectors/database/delivery/cutover-port';
import { mirrorState, updateMirror } from '@perennial/connectors/database/delivery/mirror-state';
import { unfitValues } from '@perennial/connectors/database/delivery/pull';
import { CannotFollow } from '@perennial/connectors/database/delta/ports';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { evidenceOf, explained } from '@perennial/domain/delivery/migration/message';
import { cutsOverIntoMysql } from '@perennial/domain/delivery/migration/plan/cuts-over-into-mysql';
import { plansWriting } from '@perennial/domain/delivery/migration/plan/shared-tables';
import { evidenceIn } from '@perennial/messages/message';
import { permanentFailure } from '../../../platform/flow/failure.ts';
import { compareBeforeFreeze } from '../compare-back.ts';
import type { StepDeps } from '../deps.ts';
import { failOnPermanentError } from '../fail-on-permanent-error.ts';
import { loadName, type RunRef, stepOfRun, stepOfTarget } from '../open-run.ts';
import { recordChecks } from '../record-measured.ts';
import type { OpenTarget } from '../run-context.ts';
import { passed, stepResultOf, stopped, withFindingsOf } from '../step-result.ts';
import { deliveryChecks } from './checks.ts';
import { advanceCounters } from './deliver.ts';
import { checkUntouched, pull, push } from './live.ts';
import { withPort } from './mirror.ts';

type Step<Ref> = (of: Ref) => Promise<StepResult>;
type Work = (open: OpenTarget, port: TargetPort, of: RunRef) => Promise<StepResult>;

/** Stops at the first that does not pass. Otherwise returns the result of them all. */
const inTurn =
  <Ref>(...steps: Step<NoInfer<Ref>>[]): Step<Ref> =>
  async (of) => {
    let result = passed();
    for (const step of steps) {
      result = { ...result, ...(await step(of)) };
      if (result.verdict !== 'passed') break;
    }
    return result;
  };

const pushDelivered: Work = async (open, port) =>
  (await mirrorState(open.target)).verified ? push(open, port) : stopped(explained('deliver.pending', {}));

/** A repeated step may find the switch made. */
const pushUnlessSwitched: Work = async (open, port, of) =>
  (await port.cutover(open.run).hasSwitched()) ? passed() : pushDelivered(open, port, of);

const setCounters: Work = (open, port) => advanceCounters(open, port).then(() => passed());

const release: Work = async ({ run }, port) => {
  await port.takeOver(run);
  await port.cutover(run).release();
  return passed();
};

/** An abort gives the target back. In hypercare, the same step only ends the source's capture. */
const releaseUnlessSwitched: Work = async (open, port, of) =>
  (await port.cutover(open.run).gate())?.phase === 'loading' ? release(open, port, of) : passed();

/** After a back-out, the target follows the source again. */
const endCapture: Work = async (open, port, of) => {
  const cutover = port.cutover(open.run);
  if ((await cutover.hasSwitched()) || (await cutover.gate())?.phase === 'rolled-back')
    return release(open, port, of);
  await port.takeOver(open.run);
  await cutover.resumeLoading();
  return passed();
};

/** MySQL does not record when a row was written, so a later proof rests on this. */
const noteUnexplained: Work = async ({ target, run }, port) => {
  const { tables, unsure } = await port.cutover(run).readBack();
  const sure = tables.filter(
    ({ table, changed, missing }) => changed + missing === 0 || !unsure.includes(table),
  );
  await updateMirror(target, {
    unexplained: Object.fromEntries(sure.map(({ table, changed, missing }) => [table, changed + missing])),
  });
  return passed();
};

const unfitChecks = async ({ target, plan }: OpenTarget): Promise<StepResult> =>
  stepResultOf(
    (await unfitValues(target)).map((unfit) => ({
      level: 'L0',
      id: 'back.unfit',
      verdict: 'failed',
      table: plansWriting(plan, unfit.table)[0]?.name ?? unfit.table,
      ...evidenceOf('reverse.unfit', unfit),
    })),
  );

const inMysql = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => {
  const inStaging = <T>(of: RunRef, work: (open: OpenTarget) => Promise<T>): Promise<T> =>
    stepOfTarget(deps, of, work);
  const inTarget =
    (work: Work): Step<RunRef> =>
    (of) =>
      failOnPermanentError(
        stepOfTarget(deps, of, (open, { signal }, reached) =>
          withPort(
            open,
            (port) => {
              reached();
              return work(open, port, of);
            },
            signal,
          ),
        ),
      );
  const isLost = (of: RunRef): Promise<boolean> =>
    inStaging(of, async ({ target }) => (await mirrorState(target)).stage === 'open');
  /** A rehearsal has a mirror that is still open. */
  const requireStaging: Step<RunRef> = async (of) =>
    (of.load ?? loadName) === loadName && (await isLost(of))
      ? stopped(explained('deliver.stagingLost', {}))
      : passed();
  const staged = <Ref extends RunRef>(...all: Step<NoInfer<Ref>>[]): Step<Ref> =>
    inTurn<Ref>(requireStaging, ...all);
  const pulled = inTarget((open, port) => pull(open, port));
  const withUnfit =
    <Ref extends RunRef & { late: boolean }>(step: Step<Ref>): Step<Ref> =>
    async (of) => {
      const result = await step(of);
      return of.late ? result : withFindingsOf(await inStaging(of, unfitChecks), result);
    };

  const checkFrozen = inTarget(async (open, port, of) => {
    const pushed = await pushDelivered(open, port, of);
    const found = pushed.verdict === 'passed' ? await checkUntouched(open, port) : pushed;
    if ('verdict' in found) return found;
    await updateMirror(open.target, found);
    const tables = Object.entries(found.delivered).map(([table, rows]) => ({
      table,
      rows,
      changed: 0,
      missing: 0,
      keys: [],
    }));
    await recordChecks(deps, {
      ...of,
      load: loadName,
      part: 'delivery',
      checks: deliveryChecks(found.delivered, tables),
    });
    return passed();
  });

  return {
    ...steps,
    verifyTable: staged(steps.verifyTable),
    verifyTables: staged(steps.verifyTables),
    verifyInvariants: staged(steps.verifyInvariants),
    applyDelta: staged(steps.applyDelta, inTarget(push)),
    deliver: staged(steps.deliver),
    compareAll: staged(steps.compareAll),
    checkLoad: (of) =>
      (of.load === loadName ? staged<typeof of>(inTarget(pushDelivered), steps.checkLoad) : steps.checkLoad)(
        of,
      ),
    stopDelta: inTurn(steps.stopDelta, inTarget(releaseUnlessSwitched)),
    async discardLoad(of) {
      // Only a record from an old backup does not know of its cutover. The rows are the users' by now.
      const result = await inTarget(async (open, port) => {
        await release(open, port, of);
        return passed({ counts: { hasSwitched: Number(await port.cutover(open.run).hasSwitched()) } });
      })(of);
      return result.counts?.hasSwitched === 1 ? passed() : steps.discardLoad(of);
    },

    freeze: staged(inTarget(pushDelivered), steps.freeze),
    lastDelta: staged(steps.lastDelta),
    verifyTouched: staged(async (of) =>
      withFindingsOf(...(await Promise.all([checkFrozen(of), steps.verifyTouched(of)]))),
    ),
    setSequences: staged(steps.setSequences, inTarget(setCounters)),
    startReverse: staged(steps.startReverse),
    flip: staged(inTarget(pushUnlessSwitched), steps.flip),
    async returnWrites(of) {
      const closed = await inTarget(async ({ run }, port) => {
        await port.takeOver(run);
        await port.cutover(run).close();
        return passed({
          counts: { wasOpen: Number((await port.cutover(run).gate())?.phase === 'switched') },
        });
      })(of);
      return closed.counts?.wasOpen === 1
        ? staged<typeof of>(pulled, steps.returnWrites)(of)
        : passed({ counts: { caughtUp: 1 } });
    },

    async applyReverse(of) {
      const taken = await staged(pulled)(of);
      const result =
        taken.verdict === 'passed' ? await steps.applyReverse(of) : passed({ counts: { caughtUp: 1 } });
      // Users go on working, and the run can still be finished. A rollback checks all of this itself.
      const { findings } = taken.verdict === 'passed' ? await withUnfit(async () => taken)(of) : taken;
      return {
        ...result,
        stalled: [...(result.stalled ?? []), ...findings.map((one) => ({ ...one, id: 'reverse.stalled' }))],
      };
    },
    checkReverse: staged(
      inTarget((open, port) => pull(open, port, { isWhole: true })),
      steps.applyReverse,
      (of) =>
        stepOfRun(deps, of, (run, beats) => compareBeforeFreeze(run, of.late, beats).then(() => passed())),
      // What users wrote meanwhile would otherwise lengthen the freeze.
      pulled,
      steps.applyReverse,
      withUnfit(steps.checkReverse),
    ),
    freezeTarget: staged(steps.freezeTarget),
    verifyReverse: staged(withUnfit(steps.verifyReverse)),
    async closeReverse(of) {
      const taken = await staged(pulled, inTarget(noteUnexplained))(of);
      // Only after a failure can the loss of the rollback be accepted.
      if (taken.verdict !== 'passed')
        throw permanentFailure(evidenceIn(taken.findings[0] ?? { evidence: '' }), 'migration.stalled');
      return steps.closeReverse(of);
    },
    stopReverse: inTurn(inTarget(endCapture), steps.stopReverse),
  };
};

/** A table that stays locked needs a person, not a retry. */
const stopIfBusy = (error: unknown): StepResult => {
  if (error instanceof CannotFollow) return stopped(error.text);
  throw error;
};

export const withMysqlCutover = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => {
  const own = inMysql(deps, steps);
  const chosen = Object.keys(steps).map((name) => [
    name,
    async (of: RunRef): Promise<StepResult> => {
      const plan = await deps.planOf(of.tenant, of.planHash);
      const isOwn = plan !== undefined && cutsOverIntoMysql(plan);
      const step: Step<RunRef> = Reflect.get(isOwn ? own : steps, name);
      return isOwn ? step(of).catch(stopIfBusy) : step(of);
    },
  ]);
  return Object.fromEntries(chosen);
};
