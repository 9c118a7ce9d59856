/**
 * An installation or migration whose result is unknown may have changed data, so a retry does not run it again. It
 * repeats the order under the same key: the site's journal then returns the result, waits for it, or runs a step that never began.
 */
import { type Action, attemptOf, nextAction } from './actions.ts';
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
