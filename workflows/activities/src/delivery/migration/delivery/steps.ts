/** Adds a MySQL target's work to the steps, which otherwise see only its mirror. */

import type { TargetPort } from '@perennial/connectors/database/delivery/cutover-port';
import { mirrorState, updateMirror } from '@perennial/connectors/database/delivery/mirror-state';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { repeatedFindings } from '@perennial/domain/delivery/migration/check/delivery';
import { withRemedy } from '@perennial/domain/input/advice';
import type { StepDeps } from '../deps.ts';
import { failOnPermanentError } from '../fail-on-permanent-error.ts';
import { loadName, type RunRef, stepOfTarget, withSource } from '../open-run.ts';
import type { OpenTarget } from '../run-context.ts';
import { passed, stepResultOf, stopped, withFindingsOf } from '../step-result.ts';
import { deliveryChecks, resultOf } from './checks.ts';
import { deliverRows, prepare, type Step, stagedCounts } from './deliver.ts';
import { conflictingParts } from './earlier.ts';
import { fenceTarget } from './live.ts';
import { clearMirror, loadOf, predecessors, refreshMirror, withPort } from './mirror.ts';
import { partsOf } from './parts.ts';

const rehearse = async (step: Step): Promise<StepResult> => {
  const { run, port } = step;
  // A plan that is corrected while its rehearsal ends finds the copy gone.
  if ((await run.target.query('SELECT FROM pg_namespace WHERE nspname = $1', [run.schema])).rowCount === 0)
    return passed();
  const { parts, replaced, problems } = await prepare(step);
  if (problems.length > 0) return resultOf(problems);
  problems.push(...(await port.obstacles(replaced)));
  for (const [table, own] of Map.groupBy(parts, (part) => part.table))
    problems.push(...(await port.rehearse(table, own, replaced)));
  return resultOf(problems);
};

/** Returns a result only if another run has delivered since the rehearsal. The mirror then stays open for a retry. */
const beginLoad = async (open: OpenTarget, signal: AbortSignal): Promise<StepResult | undefined> => {
  if ((await mirrorState(open.target)).stage !== 'open') return undefined;
  await updateMirror(open.target, { replaces: await predecessors(open) });
  const [conflict] = repeatedFindings(await withPort(open, (port) => conflictingParts(open, port), signal));
  if (conflict) return stopped(withRemedy(conflict));
  const refusal = await withPort(
    open,
    async (port) => {
      const refused = open.plan.loadOnly ? undefined : await fenceTarget(open, port);
      if (!refused) await port.unfreeze();
      return refused;
    },
    signal,
  );
  if (refusal) return refusal;
  await refreshMirror(open, 'loading');
  return undefined;
};

/** The reconciliation is measured in staging, so it is true only while MySQL holds the same rows. */
const stillDelivered = async ({ run, port, signal }: Step): Promise<StepResult> => {
  const parts = await partsOf(run, await mirrorState(run.target), signal);
  return stepResultOf(deliveryChecks(await stagedCounts(run, parts), await port.readBack(run.run)));
};

/** The staged rows are left to `clearStaging`, and the ids to a run that replaces this one. */
const undo = async (open: OpenTarget, signal: AbortSignal): Promise<StepResult> => {
  if ((await mirrorState(open.target)).stage !== 'cleared')
    await updateMirror(open.target, { stage: 'undone' });
  const { touched, tables } = await mirrorState(open.target);
  // Without a mirror, the staging database may have been lost after a delivery.
  if (!touched && tables.length > 0) return passed({ counts: { savedRows: 0 } });
  const work = (port: TargetPort) => port.lock(loadOf(open)).then(() => port.undo(loadOf(open)));
  const { problems, savedRows } = await withPort(open, work, signal);
  return problems.length > 0 ? resultOf(problems) : passed({ counts: { savedRows } });
};

const withBoth = (
  deps: StepDeps,
  of: RunRef,
  work: (step: Step) => Promise<StepResult>,
): Promise<StepResult> =>
  failOnPermanentError(
    stepOfTarget(deps, of, (open, { signal }, reached) =>
      withSource(open, (run) =>
        withPort(
          run,
          (port) => {
            reached();
            return work({ deps, of, run, port, signal });
          },
          signal,
        ),
      ),
    ),
  );

export const deliver =
  (deps: StepDeps): MigrationStepActivities['deliver'] =>
  (of) =>
    withBoth(deps, of, deliverRows);

export const withDelivery = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => {
  const delivers = async ({ tenant, planHash }: RunRef): Promise<boolean> =>
    (await deps.planOf(tenant, planHash))?.target.kind === 'mysql';
  // `reached` is not called: MySQL is connected later, and its outage must not renew the step's patience.
  const inStaging = <T>(
    of: RunRef,
    work: (open: OpenTarget, signal: AbortSignal) => Promise<T>,
  ): Promise<T> => stepOfTarget(deps, of, (open, { signal }) => work(open, signal));
  const after =
    <Ref extends RunRef, Result>(
      work: (open: OpenTarget) => Promise<void>,
      step: (of: Ref) => Promise<Result>,
    ) =>
    async (of: Ref): Promise<Result> => {
      if (await delivers(of)) await inStaging(of, (open) => work(open));
      return step(of);
    };
  return {
    ...steps,
    probe: after(refreshMirror, steps.probe),
    prepareRehearsal: after(refreshMirror, steps.prepareRehearsal),
    startDelta: async (of) =>
      ((await delivers(of)) ? await inStaging(of, beginLoad) : undefined) ?? steps.startDelta(of),
    clearStaging: after(clearMirror, steps.clearStaging),
    checkLoad: async (of) => {
      const result = await steps.checkLoad(of);
      if (of.load === loadName || !(await delivers(of))) return result;
      return withFindingsOf(await withBoth(deps, of, rehearse), result);
    },
    reconcile: async (of) => {
      const result = await steps.reconcile(of);
      return (await delivers(of)) ? withFindingsOf(await withBoth(deps, of, stillDelivered), result) : result;
    },
    discardLoad: async (of) => ((await delivers(of)) ? inStaging(of, undo) : steps.discardLoad(of)),
  };
};
