/** Runs a ticket through the reducer at past times, without a server, to get what its workflow would have done. */

import type { PlanRequest, PlanResult } from '@perennial/domain/contracts/sla/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import { apply, initialState } from './apply.ts';
import type { TicketInput } from './contract.ts';
import { nextDeadline } from './deadlines.ts';
import { planRequestsOf } from './settle-clocks.ts';
import type { ReducerEvent, TicketState } from './state.ts';

export type Past = {
  state: () => TicketState;
  /** The time of the latest event. */
  latest: () => number;
  dispatch: (what: ReducerEvent, now: number) => void;
  /** Advances time. Each deadline fires when it is reached, and overdue ones fire at once. */
  until: (now: number) => void;
  /** Resolves every due escalation step to the given people, or to nobody. */
  answerCalls: (
    now: number,
    called: Actor['id'][],
    seen?: (call: { clock: string; index: number }) => void,
  ) => void;
};

/** `planClocks` returns plans in the order of the requests, as the activity does. */
export const pastOf = (input: TicketInput, planClocks: (requests: PlanRequest[]) => PlanResult[]): Past => {
  let state = initialState(input);
  let latest = input.record.openedAt;
  const past: Past = {
    state: () => state,
    latest: () => latest,
    dispatch: (what, now) => {
      latest = Math.max(latest, now);
      state = apply(state, what, now);
      while (state.toPlan.length > 0) {
        const requests = planRequestsOf(state, now);
        state = apply(state, { type: 'planned', requests, plans: planClocks(requests) }, now);
      }
    },
    until: (now) => {
      for (let next = nextDeadline(state); next && next.at <= now; next = nextDeadline(state))
        past.dispatch({ type: 'deadline' }, Math.max(next.at, latest));
    },
    answerCalls: (now, called, seen) => {
      for (let [call] = state.wanted.calls ?? []; call; [call] = state.wanted.calls ?? []) {
        seen?.(call);
        past.dispatch({ type: 'called', outcome: { ...call, called, passedOver: [] } }, now);
      }
    },
  };
  return past;
};
