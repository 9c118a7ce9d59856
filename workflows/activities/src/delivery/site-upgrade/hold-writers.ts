/** Runs the steps of the writer hold, or undoes them in reverse order. */
import type {
  Bounded,
  SiteAnswer,
  SiteStepActivities,
} from '@perennial/definitions/delivery/site-upgrade/activities';
import { writersIn } from '@perennial/domain/delivery/upgrade/writer-hold/output';
import {
  type HoldPhase,
  holdCheck,
  openHold,
  releaseCheck,
  sessionsStep,
} from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { msg, toField } from '@perennial/messages/message';
import { atSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import { type Observation, recordObservations } from './observations.ts';
import { orderKey } from './order-key.ts';
import { executeStep, observationOf } from './run-step.ts';

type Request = Bounded & { phase?: HoldPhase; mayFail?: boolean };

/** Before the snapshot, and before a rollback's safety copy. At other times the application itself may be running. */
const endsSessions = ({ phase, mayFail }: Request): boolean =>
  phase === 'baseline' || (phase === 'again' && mayFail === true);

const runAll = (deps: SiteDeps, of: Request, direction: 'run' | 'undo'): Promise<SiteAnswer> =>
  atSite(deps, of, async (site) => {
    const holds = direction === 'run';
    const steps = (site.plan.writers?.steps ?? []).filter(
      ({ id }) => id !== sessionsStep || endsSessions(of),
    );
    const env: Record<string, string> = of.phase ? { PERENNIAL_HOLD_PHASE: of.phase } : {};
    if (openHold(site.record)?.writers.some(({ state }) => state === 'held')) env.PERENNIAL_HAS_HELD = '1';
    const outcomes = [];
    for (const step of holds ? steps : steps.toReversed()) {
      // One attempt may hold and release several times.
      const key = orderKey(of, `${step.id}.${of.givenAt}`, direction);
      const execute = (key: string) => executeStep(deps, site, of, { key, step, direction, env });
      const first = await execute(key);
      // Unlike other steps, one that was killed can simply run again.
      outcomes.push({ id: step.id, ...(first.result === 'unknown' ? await execute(`${key}.again`) : first) });
    }
    const failed = outcomes.filter(({ result }) => result !== 'done');
    // The record keeps the end of the output, so failures come last.
    const output = [...outcomes.filter(({ result }) => result === 'done'), ...failed]
      .map((one) => one.output)
      .join('\n');
    const tookMs = outcomes.reduce((sum, one) => sum + one.tookMs, 0);
    const report = writersIn(output);
    const id = holds ? holdCheck : releaseCheck;
    const count = report.writers.filter(({ state }) => state === 'held').length;
    const seen: Observation = {
      ...observationOf(id, { result: 'done', repeated: false, ...failed[0], output, tookMs }),
      ...(failed.length === 0 &&
        toField('summary', holds ? msg('site.writersHeld', { count }) : msg('site.writersReleased'))),
      ...(failed.length > 0 && of.mayFail && { verdict: 'passed', warning: true }),
    };
    if (holds)
      for (const { id: name } of failed)
        report.writers.unshift({ state: 'unheld', kind: 'command', name, why: 'failed' });
    const what = of.phase === 'restored' ? `run ${id} restored` : `${direction} ${id}`;
    return { ...(await recordObservations(deps, of, what, [seen])), ...report };
  });

export const holdWriters =
  (deps: SiteDeps): SiteStepActivities['holdWriters'] =>
  (of) =>
    runAll(deps, of, 'run');

export const releaseWriters =
  (deps: SiteDeps): SiteStepActivities['releaseWriters'] =>
  (of) =>
    runAll(deps, of, 'undo');
