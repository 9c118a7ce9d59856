/** How far a phase of long-running work is, against its plan. Durations are ms. */
import type { CalendarLookup } from '../../contracts/calendar/hours.ts';
import { planClock } from '../../contracts/sla/plan.ts';
import { dueOf, phaseRequest } from './phase-clock/rules.ts';
import type { PhaseClock } from './rules.ts';

export type Lateness = 'in-time' | 'warned' | 'late' | 'escalated';

export type PhaseProgressOf<P extends string> = {
  phase: P;
  plannedMs: number;
  /** Business time, excluding pauses. */
  elapsedMs: number;
  /** Absent while paused. */
  dueAt?: number;
  lateness: Lateness;
  ended: boolean;
};

/** A phase without planned time cannot be late, although earlier releases marked it so. */
const latenessOf = ({ plannedMs, escalatedAt, lateAt, warnedAt }: PhaseClock): Lateness => {
  if (plannedMs === 0) return 'in-time';
  if (escalatedAt !== undefined) return 'escalated';
  if (lateAt !== undefined) return 'late';
  return warnedAt === undefined ? 'in-time' : 'warned';
};

type Counted = Pick<PhaseProgressOf<string>, 'plannedMs' | 'elapsedMs' | 'dueAt'>;

const byHours = (clock: PhaseClock, until: number, calendars?: CalendarLookup): Counted => {
  const request = phaseRequest({ ...clock, endedAt: until }, until);
  const { targetMs, elapsedMs, dueAt } = planClock(request, calendars);
  return { plannedMs: targetMs, elapsedMs, ...(dueAt === null ? {} : { dueAt }) };
};

const aroundTheClock = (clock: PhaseClock, until: number): Counted => {
  const { plannedMs, startedAt, pausedMs } = clock;
  const dueAt = dueOf(clock)?.dueAt;
  const elapsedMs = Math.max(0, until - startedAt - pausedMs);
  return { plannedMs, elapsedMs, ...(dueAt === undefined ? {} : { dueAt }) };
};

/** `calendars` must resolve the calendars that the phase's hours refer to. */
export const phaseProgress = <P extends string>(
  run: PhaseClock & { phase: P },
  pausedAt: number | undefined,
  now: number,
  calendars?: CalendarLookup,
): PhaseProgressOf<P> => {
  const { phase, endedAt } = run;
  const until = endedAt ?? pausedAt ?? now;
  const { dueAt, ...counted } = run.hours ? byHours(run, until, calendars) : aroundTheClock(run, until);
  const isHeld = endedAt === undefined && pausedAt !== undefined;
  return {
    phase,
    ...counted,
    ...(dueAt === undefined || isHeld ? {} : { dueAt }),
    lateness: latenessOf(run),
    ended: endedAt !== undefined,
  };
};
