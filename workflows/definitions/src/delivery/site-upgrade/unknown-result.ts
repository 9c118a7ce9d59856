/**
 * An installation or migration whose result is unknown may have changed data, so a retry does not run it again. It
 * repeats the order under the same key: the site's journal then returns the result, waits for it, or runs a step that never began.
 */
import { isRollingBack } from '@perennial/domain/delivery/upgrade/site/rules';
import { msg, toField } from '@perennial/messages/plain';
import { type Action, attemptOf, nextAction } from './actions.ts';
import { block, type Draft } from './draft.ts';
import type { WorkflowState } from './state.ts';

export const mustNotRepeat = ({ terms }: WorkflowState, action: Action): boolean =>
  terms.watchesDowntime === true &&
  'step' in action &&
  !action.task &&
  [...terms.apply, ...terms.migrate].some(({ id }) => id === action.step.id);

/** Call it before the attempt is raised and the blockers are cleared. */
export const keepOrderKey = (state: WorkflowState, runAgain: boolean): void => {
  const action = nextAction(state);
  if (!action || !mustNotRepeat(state, action)) return;
  const { name, stage } = action;
  if (!state.record.blockers.some(({ step, verdict }) => step === name && verdict === 'inconclusive')) return;
  if (runAgain) delete state.interrupted;
  else state.interrupted = { name, stage, attempt: attemptOf(state, action) };
};

/** The last installation or migration that began and was not rolled back. A newer plan may no longer list it. */
const unrestoredStep = ({ record, terms: { drain, stop, snapshot } }: WorkflowState): string | undefined =>
  record.begun.findLast((id) => ![drain, stop, snapshot].some((step) => step?.id === id));

const isRestartUnsafe = (state: WorkflowState): boolean =>
  state.isUnrepaired === true &&
  !state.mayRunAgain &&
  !isRollingBack(state.record) &&
  !state.record.heldRollback;

/** Whether a retry would run an installation or migration on data that it may have changed already. */
export const wouldRepeat = (state: WorkflowState): boolean => {
  const { outcome, blockers } = state.record;
  if (!state.terms.guardsRepeats) return false;
  if (outcome === 'failed' || isRestartUnsafe(state)) return unrestoredStep(state) !== undefined;
  return blockers.some(({ mayHaveRun, verdict }) => mayHaveRun && verdict === 'failed');
};

/** Stops a failed site that was restarted without that choice: as a rehearsal, or under an earlier release. */
export const blockRepeat = (draft: Draft): boolean => {
  const { state } = draft;
  if (!isRestartUnsafe(state) || !wouldRepeat(state)) return false;
  block(draft, {
    step: `run ${unrestoredStep(state)}`,
    verdict: 'failed',
    ...toField('reason', msg('upgrade.site.mayHaveRun')),
    waivable: false,
    mayHaveRun: true,
  });
  return true;
};
