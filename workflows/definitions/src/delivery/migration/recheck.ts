/** Re-checks invariants that fail while the old system is still in use. */
import type { Draft } from './draft.ts';
import type { Work } from './keys.ts';

const maxRechecks = 3;

/**
 * The check may have seen a half-finished operation, such as an item without its stock. Applies new changes
 * and re-checks, as long as there are changes and attempts left.
 */
export const scheduleRecheck = ({ state }: Draft, { step }: Work): boolean => {
  const { phase, terms, delta } = state.record;
  const { times, applied } = state.lookedAgain ?? { times: 0, applied: -1 };
  delete state.lookedAgain;
  if (step !== 'verifyInvariants' || phase !== 'verify' || !terms.followsFirst || !delta) return false;
  if (times === maxRechecks || applied === delta.applied) return false;
  state.lookedAgain = { times: times + 1, applied: delta.applied };
  delta.caughtUp = false;
  delete delta.restMs;
  return true;
};
