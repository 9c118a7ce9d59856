/** "As known on date X": what a reader would have seen of a ticket's clocks at an earlier instant. */

import type { TicketRecord } from '../../desk/ticket/record/rules.ts';
import type { TicketEvent } from '../../platform/audit/rules.ts';
import type { CalendarLookup } from '../calendar/hours.ts';
import { clocksBefore } from './as-of/undo.ts';
import { planRequestOf } from './clock/rules.ts';
import { clockAt } from './clock-at.ts';
import { planClock } from './plan.ts';
import type { Clock } from './rules.ts';

/** The clock's last change known at `at`. A cancelled clock stopped counting then. */
const lastTouched = ({ name, startedAt }: Clock, events: TicketEvent[], at: number): number =>
  events.findLast((e) => e.notedAt <= at && e.changes.some(({ path }) => path.startsWith(`/clocks/${name}/`)))
    ?.notedAt ?? startedAt;

/** Recomputes the derived fields, which events do not record. */
const counted = (clock: Clock, now: Clock | undefined, at: number, calendars?: CalendarLookup): Clock => {
  const { elapsedMs, warnAt, stepsAt } = planClock(planRequestOf(clock, at), calendars);
  const sameTerms = now?.level === clock.level && JSON.stringify(now.policy) === JSON.stringify(clock.policy);
  const fired = (instant: number | null) => instant !== null && instant <= at;
  const { breachedAt: _, overrunMs: __, told: ___, ...rest } = clock;
  return {
    ...rest,
    elapsedMs,
    asOf: clock.stoppedAt ?? at,
    // Events do not record warning percentages, so those of earlier terms are unknown.
    warnings: sameTerms ? warnAt.map((w) => ({ ...w, fired: fired(w.at) })) : [],
    steps: clock.steps.map((step, i) => {
      const dueAt = stepsAt[i] ?? null;
      return { ...step, dueAt, fired: fired(dueAt) };
    }),
  };
};

const evaluated = (clock: Clock, at: number, calendars?: CalendarLookup): Clock => {
  const { state, breachedAt, overrunMs } = clockAt(clock, at, calendars);
  return {
    ...clock,
    state,
    breachFired: breachedAt !== undefined,
    ...(breachedAt === undefined ? {} : { breachedAt }),
    ...(overrunMs === undefined ? {} : { overrunMs }),
  };
};

/**
 * A ticket's clocks as known at `at` (epoch ms, between its opening and now). `events` is the whole timeline in
 * order. `calendars` must resolve those used by `clocksBefore` at the same time.
 */
export const clocksAsOf = (
  record: Pick<TicketRecord, 'clocks'>,
  events: TicketEvent[],
  at: number,
  calendars?: CalendarLookup,
): Clock[] =>
  clocksBefore(record, events, at).map((clock) => {
    const now = record.clocks.find((c) => c.name === clock.name);
    const until = clock.state === 'cancelled' ? lastTouched(clock, events, at) : at;
    return evaluated(counted(clock, now, until, calendars), at, calendars);
  });
