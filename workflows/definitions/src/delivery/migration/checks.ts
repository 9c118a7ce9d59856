/** Checks of a whole load: at the end of a rehearsal, before each go/no-go approval, and at the end of a load-only run. */
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { type StepName, stepKey, type Work, workFor } from './keys.ts';
import { roundsDue } from './rounds.ts';
import type { WorkflowState } from './state.ts';

const stepsOf = ({ phase, terms }: MigrationRecord): StepName[] => {
  if (phase === 'delta' && terms.delivers) return ['deliver', 'compareAll', 'checkLoad'];
  if (phase === 'delta') return terms.fullChecks ? ['compareAll', 'checkLoad'] : [];
  if (phase === 'rehearsal' && terms.fullChecks) return ['verifyInvariants', 'checkLoad'];
  return terms.loadOnly ? ['verifyInvariants', 'compareAll'] : ['verifyInvariants'];
};

/** A corrected plan has other smoke checks and thresholds, so an earlier result does not count for it. */
const checksOf = (state: WorkflowState): Work[] =>
  stepsOf(state.record).map((step) =>
    step === 'checkLoad'
      ? { key: `${stepKey(state, step)}/${state.record.planVersion}`, step }
      : workFor(state, step),
  );

export const isChecked = (state: WorkflowState): boolean =>
  checksOf(state).every(({ key }) => state.done.includes(key));

/** One at a time. A check that has failed does not hold up the next, so that all failures are known at once. */
export const nextCheck = (state: WorkflowState): Work[] =>
  checksOf(state)
    .filter(
      ({ key, step }) => !state.done.includes(key) && state.record.blockers.every((b) => b.step !== step),
    )
    .slice(0, 1);

/** Marks the checks as not done, after a table is copied again. */
export const forgetChecks = (state: WorkflowState): void => {
  if (!state.record.terms.fullChecks) return;
  const keys = checksOf(state).map(({ key }) => key);
  state.done = state.done.filter((key) => !keys.includes(key));
};

/**
 * The comparison applies changes itself, so no round runs beside it. While the checks are blocked the rounds go on:
 * otherwise the source would have to keep its change log until somebody retries.
 */
export const catchUpWork = (state: WorkflowState, now: number): Work[] => {
  const check = state.record.delta?.caughtUp ? nextCheck(state) : [];
  return check.length > 0 ? check : roundsDue(state, now);
};

/** Makes a round due at once. A round that is under way keeps its key, so it ends before any check starts. */
export const catchUpAgain = ({ delta }: MigrationRecord): void => {
  if (!delta) return;
  delta.caughtUp = false;
  delete delta.restMs;
};

/** Applies the source's latest changes before failed checks are repeated. Call it before their blockers are cleared. */
export const catchUpBeforeRetry = (state: WorkflowState): void => {
  const { record } = state;
  if (record.phase === 'delta' && record.terms.fullChecks && nextCheck(state).length === 0)
    catchUpAgain(record);
};
