/** Records the time in certain states as pauses. Each clock's policy says whether they count. */
import type { TicketStateName } from '@perennial/domain/desk/ticket/rules';
import { causeOf, syncClocks } from './clocks.ts';
import type { Draft } from './draft.ts';

const pausingStates = ['approving', 'verifying'] as const satisfies TicketStateName[];

/** The ticket went from one state to another at `at`. */
export const trackPauses = (draft: Draft, from: TicketStateName, at: number): void => {
  const { state } = draft;
  const to = state.record.state;
  if (from === to) return;
  for (const on of pausingStates) {
    if (from === on) {
      const open = state.pauses.find((p) => p.on === on && p.to === undefined);
      if (open) open.to = at;
      syncClocks(state, causeOf(draft, 'resumed', at));
    }
    if (to === on) {
      state.pauses.push({ from: at, on, reason: on, by: draft.actor.id });
      syncClocks(state, causeOf(draft, 'paused', at));
    }
  }
};
