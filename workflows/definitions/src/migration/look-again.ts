/** Invariants that do not hold while people work in the old system. */
import type { Draft } from './draft.ts';
import type { Work } from './keys.ts';

const mostTimes = 3;

/**
 * Somebody may have been in the middle of it: an item was entered, and its stock a moment later. What has changed since is
 * applied then, and all is looked at anew, for as long as there are changes.
 */
export const looksAgain = ({ state }: Draft, { step }: Work): boolean => {
  const { phase, terms, delta } = state.record;
  const { times, applied } = state.lookedAgain ?? { times: 0, applied: -1 };
  delete state.lookedAgain;
  if (step !== 'verifyInvariants' || phase !== 'verify' || !terms.followsFirst || !delta) return false;
  if (times === mostTimes || applied === delta.applied) return false;
  state.lookedAgain = { times: times + 1, applied: delta.applied };
  delta.caughtUp = false;
  delete delta.restMs;
  return true;
};
