import { causeOf } from '../clocks.ts';
import { retargetClocks } from '../retarget.ts';
import type { Handler } from './handler.ts';

/** The contract or one of its calendars has changed. The clocks continue under the new terms. */
export const retarget: Handler<'retarget'> = (draft, { terms, reason, source, keepsUntil, covers }, at) => {
  const { state } = draft;
  const { contract: id, version } = terms;
  // A newer version has already been applied.
  if (id === state.terms.contract && version < state.terms.version) return;
  state.terms = terms;
  if (covers) delete state.record.uncovered;
  state.record.contract = { id, version };
  if (terms.ownTargets) state.record.ownTargets = true;
  else delete state.record.ownTargets;
  draft.emit({
    kind: 'terms-changed',
    at,
    data: { contract: id, version, phase: terms.phase, source },
    reason,
  });
  retargetClocks(draft, causeOf(draft, reason, at), keepsUntil);
};
