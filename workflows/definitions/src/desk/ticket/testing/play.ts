/** Plays a ticket through the reducer alone: what the workflow does between two messages, without a server. */

import { planClock } from '@perennial/domain/contracts/sla/plan';
import type { ClockStep } from '@perennial/domain/contracts/sla/rules';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { CommandName } from '@perennial/domain/desk/ticket/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import { type ATicket, aTicket, someTerms } from '@perennial/testkit/flow/a-ticket';
import { aCommand, agent } from '@perennial/testkit/flow/command';
import { type Refusal, refusal } from '../allow.ts';
import { pastOf } from '../past.ts';

export const minute = 60_000;
export const hour = 60 * minute;
export const day = 24 * hour;
/** A Monday, 09:00 in Shanghai. */
export const opening = Date.parse('2026-01-05T09:00:00+08:00');

export const play = (of: ATicket = {}) => {
  const { record, terms, event } = aTicket({ openedAt: opening, ...of });
  const past = pastOf({ record, terms }, (requests) =>
    requests.map((request) => planClock(request, of.calendars)),
  );
  const { state, dispatch } = past;
  const log: TicketEvent[] = [event];
  const calls: { clock: string; round: number; step: ClockStep }[] = [];
  const game = {
    state,
    record: () => state().record,
    clock: (name: string) => state().record.clocks.find((c) => c.name === name),
    kinds: () => state().events.map((e) => e.kind),
    /** Every flushed event, including the opening. */
    log,
    /** Each escalation step as it was when its recipient was looked up. */
    calls,
    dispatch,
    until: (now: number) => {
      past.until(now);
      return game;
    },
    /** Writes the read model, as the workflow does after everything that happened. */
    flush: () => {
      const { events } = state();
      if (events.length === 0) return;
      dispatch({ type: 'flushing' }, past.latest());
      log.push(...events);
      dispatch({ type: 'flushed', seq: state().record.seq }, past.latest());
    },
    answerCalls: (now: number, called: string[] = ['chen-jie']) =>
      past.answerCalls(now, called, ({ clock: name, index }) => {
        const clock = game.clock(name);
        const step = clock?.steps[index];
        if (clock && step) calls.push({ clock: name, round: clock.startedAt, step });
      }),
    /** The command is received at `at` and, unless told otherwise, delivered at once. */
    say: <N extends CommandName>(
      name: N,
      body: CommandBodies[N],
      at: number,
      over: { actor?: Actor; deliveredAt?: number } = {},
    ): Refusal | undefined => {
      const envelope = aCommand(name, body, { receivedAt: at, actor: over.actor ?? agent });
      const no = refusal(state(), envelope);
      if (!no) dispatch({ type: 'command', envelope }, over.deliveredAt ?? at);
      return no;
    },
  };
  return game;
};

export { someTerms };
