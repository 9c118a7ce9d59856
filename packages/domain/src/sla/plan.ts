/** Evaluates one clock: when it is due, what it has counted, and when its warnings and steps fall. */

import { type BusinessHours, businessHours, type CalendarLookup } from '../calendar/hours.ts';
import { addDays, dateAt, instantOn } from '../time/dates.ts';
import type { DayTarget, StepAt } from './policy/rules.ts';
import type { PlanRequest, PlanResult } from './rules.ts';
import { runningSpans, type Span } from './spans.ts';

const reachedAt = (hours: BusinessHours, spans: Span[], amount: number): number | null => {
  let left = amount;
  for (const span of spans) {
    const open = span.to === undefined ? Number.POSITIVE_INFINITY : hours.between(span.from, span.to);
    if (left <= open) return hours.add(span.from, left);
    left -= open;
  }
  return null;
};

const counted = (hours: BusinessHours, spans: Span[], until: number): number =>
  spans.reduce((sum, span) => sum + hours.between(span.from, Math.min(span.to ?? until, until)), 0);

type DueTarget = { dueAt: number | null; targetMs: number };

/**
 * The same wall time on the last working day, or that day's closing. A start on a closed day counts from the next opening:
 * otherwise one working day from Saturday 08:00 would end on Monday before the office opens.
 */
const lastInstant = (hours: BusinessHours, startedAt: number, days: number, endOfDay: boolean): number => {
  const closing = (): number => hours.addDays(startedAt, days, { endOfDay: true });
  // A same-day target that starts at closing time would have no time at all.
  if (endOfDay) return days === 0 ? hours.addDays(startedAt + 1, 0, { endOfDay }) : closing();
  const sameTime = hours.addDays(startedAt, days);
  const startsOnClosedDay = hours.addDays(startedAt, days, { inFull: true }) !== sameTime;
  return startsOnClosedDay || (days > 0 && hours.between(startedAt, sameTime) === 0) ? closing() : sameTime;
};

/** The next 23:59:59. Midnight itself would count in the next day, and so perhaps in the next quarter. */
const lastSecond = (timeZone: string, startedAt: number): number =>
  instantOn(timeZone, addDays(dateAt(timeZone, startedAt + 1_000), 1)) - 1_000;

/** A deadline outside the open hours may fall into a pause that cost none of them. The time that was left then follows the pause. */
const afterPause = (spans: Span[], planned: number): number | null => {
  const pausedAt = spans.findLast(({ from }) => from < planned)?.to ?? planned;
  const later = spans.filter(({ from }) => from >= planned);
  return pausedAt < planned ? reachedAt(businessHours({ kind: '24x7' }), later, planned - pausedAt) : planned;
};

/** Open time lost to pauses is added at the end. */
const inWorkingDays = (
  hours: BusinessHours,
  startedAt: number,
  spans: Span[],
  { workingDays, endOfDay, timeZone }: DayTarget,
): DueTarget => {
  const planned = timeZone
    ? lastSecond(timeZone, startedAt)
    : lastInstant(hours, startedAt, workingDays, endOfDay);
  const targetMs = hours.between(startedAt, planned);
  const last = spans.at(-1);
  const pausedSince = last === undefined ? startedAt : last.to;
  if (pausedSince !== undefined && pausedSince < planned) return { dueAt: null, targetMs };
  const lost = targetMs - counted(hours, spans, planned);
  return { dueAt: lost > 0 ? reachedAt(hours, spans, targetMs) : afterPause(spans, planned), targetMs };
};

const dueTargetOf = (hours: BusinessHours, request: PlanRequest, spans: Span[]): DueTarget => {
  const { target } = request;
  return 'ms' in target
    ? { dueAt: reachedAt(hours, spans, target.ms), targetMs: target.ms }
    : inWorkingDays(hours, request.startedAt, spans, target);
};

const stepAt = (
  hours: BusinessHours,
  spans: Span[],
  startedAt: number,
  { dueAt, targetMs }: DueTarget,
  at: StepAt,
): number | null => {
  if ('pct' in at) return reachedAt(hours, spans, Math.floor((targetMs * at.pct) / 100));
  const offset = 'beforeMs' in at ? -at.beforeMs : at.afterMs;
  if (dueAt === null) return null;
  if (at.time === 'wall') return Math.max(startedAt, dueAt + offset);
  return reachedAt(hours, spans, Math.max(0, targetMs + offset));
};

/** `calendars` must resolve the request's business calendar. A 24x7 clock needs none. */
export const planClock = (request: PlanRequest, calendars?: CalendarLookup): PlanResult => {
  const hours = businessHours(request.hours, calendars);
  const spans = runningSpans(request.startedAt, request.pauses);
  const aim = dueTargetOf(hours, request, spans);
  const elapsedMs = counted(hours, spans, request.stoppedAt ?? request.now);
  return {
    key: request.key,
    ...aim,
    elapsedMs,
    overrunMs: Math.max(0, elapsedMs - aim.targetMs),
    warnAt: request.warnAtPct.map((pct) => ({
      pct,
      at: reachedAt(hours, spans, Math.floor((aim.targetMs * pct) / 100)),
    })),
    stepsAt: request.steps.map((at) => stepAt(hours, spans, request.startedAt, aim, at)),
  };
};
