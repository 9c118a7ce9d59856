/** Evaluates one clock: when it is due, what it has counted, and when its warnings and steps fall. */

import { addDays, dateAt, instantOn } from '../../time/dates.ts';
import { type BusinessHours, businessHours, type CalendarLookup } from '../calendar/hours.ts';
import {
  counted,
  type DueTarget,
  planUntil,
  reachedAt,
  runningSpans,
  type Span,
  wallTime,
} from './count/rules.ts';
import type { DayTarget } from './policy/rules.ts';
import type { PlanRequest, PlanResult } from './rules.ts';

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
  return pausedAt < planned ? reachedAt(wallTime, later, planned - pausedAt) : planned;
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

/** `calendars` must resolve the request's business calendar. A 24x7 clock needs none. */
export const planClock = (request: PlanRequest, calendars?: CalendarLookup): PlanResult => {
  const hours = businessHours(request.hours, calendars);
  const spans = runningSpans(request.startedAt, request.pauses);
  return planUntil(hours, request, spans, dueTargetOf(hours, request, spans));
};
