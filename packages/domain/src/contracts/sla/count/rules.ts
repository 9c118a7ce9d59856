/** The part of planning a clock that needs no time zone data, and so may run in a workflow. */
import type { BusinessHours } from '../../calendar/rules.ts';
import type { StepAt } from '../policy/rules.ts';
import type { PlanRequest, PlanResult } from '../rules.ts';

/** When a clock runs: from its start, less its pauses. Half-open, in order, without overlap. */
export type Span = { from: number; to?: number };

/** Sorts and merges overlapping pauses. An open-ended pause absorbs all later ones. */
const merged = (pauses: Span[]): Span[] => {
  const out: Span[] = [];
  for (const pause of pauses.toSorted((a, b) => a.from - b.from)) {
    const last = out.at(-1);
    if (last && (last.to === undefined || pause.from <= last.to)) {
      if (last.to !== undefined)
        out[out.length - 1] =
          pause.to === undefined ? { from: last.from } : { from: last.from, to: Math.max(last.to, pause.to) };
    } else out.push(pause);
  }
  return out;
};

/** The stretches in which the clock runs; the last has no end unless a pause is still open. */
export const runningSpans = (startedAt: number, pauses: Span[]): Span[] => {
  const out: Span[] = [];
  let from: number | undefined = startedAt;
  for (const pause of merged(pauses)) {
    if (from === undefined) break;
    if (pause.to !== undefined && pause.to <= from) continue;
    if (pause.from > from) out.push({ from, to: pause.from });
    from = pause.to;
  }
  if (from !== undefined) out.push({ from });
  return out;
};

type Counter = Pick<BusinessHours, 'between' | 'add'>;

export const wallTime: Counter = {
  between: (from, to) => Math.max(0, to - from),
  add: (from, amount) => from + amount,
};

export const reachedAt = (hours: Counter, spans: Span[], amount: number): number | null => {
  let left = amount;
  for (const span of spans) {
    const open = span.to === undefined ? Number.POSITIVE_INFINITY : hours.between(span.from, span.to);
    if (left <= open) return hours.add(span.from, left);
    left -= open;
  }
  return null;
};

export const counted = (hours: Counter, spans: Span[], until: number): number =>
  spans.reduce((sum, span) => sum + hours.between(span.from, Math.min(span.to ?? until, until)), 0);

export type DueTarget = { dueAt: number | null; targetMs: number };

const stepAt = (
  hours: Counter,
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

export const planUntil = (
  hours: Counter,
  request: PlanRequest,
  spans: Span[],
  aim: DueTarget,
): PlanResult => {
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

/** Undefined for a clock that needs a calendar or a time zone. */
export const planInWallTime = (request: PlanRequest): PlanResult | undefined => {
  const { hours, target, startedAt, pauses } = request;
  if (hours.kind !== '24x7' || !('ms' in target)) return undefined;
  const spans = runningSpans(startedAt, pauses);
  return planUntil(wallTime, request, spans, {
    dueAt: reachedAt(wallTime, spans, target.ms),
    targetMs: target.ms,
  });
};
