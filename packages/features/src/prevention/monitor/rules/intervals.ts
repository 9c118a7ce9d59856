/** From state changes to intervals, and from intervals to availability. */

import { mergeIntervals } from '@perennial/domain/contracts/calendar/intervals';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { openWindows } from '@perennial/domain/delivery/freeze/windows';
import type {
  AgreedWindows,
  Monitor,
  MonitorState,
  StateChange,
  StateInterval,
} from '@perennial/domain/prevention/availability/rules';
import { stateNow } from './track.ts';

export type History = Pick<Monitor, 'id' | 'counted' | 'tracker'> & {
  changes: StateChange[];
  falseAlarms?: readonly Span[];
};

export const clip = <S extends Span>(spans: readonly S[], { from, to }: Span): S[] =>
  spans
    .filter((span) => Math.max(span.from, from) < Math.min(span.to, to))
    .map((span) =>
      span.from >= from && span.to <= to
        ? span
        : { ...span, from: Math.max(span.from, from), to: Math.min(span.to, to) },
    );

/** Covers the whole range, which must not end after `now`. A false alarm is unknown time. */
export const intervalsOf = (
  { changes, tracker, falseAlarms = [] }: History,
  range: Span,
  now: number,
): StateInterval[] => {
  const latest = stateNow(tracker, now);
  const all: StateChange[] = [
    { at: 0, state: 'unknown' },
    ...changes,
    ...(latest.state === tracker?.state ? [] : [latest]),
  ];
  const measured = clip(
    all.map(({ at, state }, i) => ({ from: at, to: all[i + 1]?.at ?? range.to, state })),
    range,
  );
  if (falseAlarms.length === 0) return measured;
  return overlay(
    measured.flatMap((one) =>
      one.state === 'down' ? [{ ...one, state: 'unknown' }, ...without([one], falseAlarms)] : one,
    ),
  );
};

export const downtimeOf = (history: History, range: Span, now: number): StateInterval[] =>
  intervalsOf(history, range, now).filter(({ state }) => state === 'down');

const precedence: readonly MonitorState[] = ['maintenance', 'down', 'unknown', 'degraded', 'up'];

/** Where intervals overlap, the state that comes first in `precedence` wins. Time that none covers is left out. */
export const overlay = (intervals: readonly StateInterval[]): StateInterval[] => {
  const edges: { at: number; rank: number; step: number }[] = [];
  for (const { from, to, state } of intervals) {
    const rank = precedence.indexOf(state);
    edges.push({ at: from, rank, step: 1 }, { at: to, rank, step: -1 });
  }
  edges.sort((a, b) => a.at - b.at);
  const depth = precedence.map(() => 0);
  const merged: StateInterval[] = [];
  for (const [i, { at, rank, step }] of edges.entries()) {
    depth[rank] = (depth[rank] ?? 0) + step;
    const to = edges[i + 1]?.at ?? at;
    const state = to > at ? precedence[depth.findIndex((n) => n > 0)] : undefined;
    if (!state) continue;
    const last = merged.at(-1);
    if (last?.state === state && last.to === at) last.to = to;
    else merged.push({ from: at, to, state });
  }
  return merged;
};

export const asMaintenance = (spans: readonly Span[]): StateInterval[] =>
  spans.map(({ from, to }) => ({ from, to, state: 'maintenance' }));

export const countedSpans = ({ counted }: Pick<Monitor, 'counted'>, range: Span): Span[] =>
  clip(
    counted.map(({ from, to = range.to }) => ({ from, to })),
    range,
  );

/**
 * A site's intervals. Time in which no monitor counted is left out. A monitor that has never had a state, such as one
 * that awaits the customer's signature, does not hide what the others see.
 */
export const siteIntervals = (
  histories: readonly History[],
  maintenance: readonly Span[],
  range: Span,
  now: number,
): StateInterval[] => {
  const watched = mergeIntervals(histories.flatMap((history) => countedSpans(history, range)));
  const seen = histories.flatMap((history) => {
    const from = Math.max(range.from, history.changes[0]?.at ?? range.to);
    return countedSpans(history, { from, to: range.to }).map((span) => ({ history, ...span }));
  });
  const unseen = overlay([
    ...watched.map((span) => ({ ...span, state: 'unknown' as const })),
    ...asMaintenance(seen),
  ]);
  return overlay([
    ...seen.flatMap(({ history, ...span }) => intervalsOf(history, span, now)),
    ...unseen.filter(({ state }) => state === 'unknown'),
    ...asMaintenance(watched.flatMap((span) => clip(maintenance, span))),
  ]);
};

/** Freezes forbid upgrades, but do not cancel an agreed window. */
export const windowSpans = (versions: readonly AgreedWindows[], range: Span, countsWeekly: boolean): Span[] =>
  versions.flatMap(({ since, ...agreed }, i) => {
    const windows = countsWeekly ? agreed : { ...agreed, weekly: [] };
    if (windows.weekly.length + windows.extra.length === 0) return [];
    const valid = {
      from: Math.max(since, range.from),
      to: Math.min(versions[i + 1]?.since ?? range.to, range.to),
    };
    return clip(openWindows({ windows, freezes: [], calendars: [] }, valid.from, valid.to), valid);
  });

export type Availability = Record<`${MonitorState}Ms`, number> & {
  /** Percent of the measured time, floored to three decimals. Absent if nothing was measured. */
  percent?: number;
  coverage: Coverage;
};

export const lengthOf = (spans: readonly Span[]): number =>
  spans.reduce((sum, { from, to }) => sum + Math.max(0, to - from), 0);

/**
 * Degraded time is available. Maintenance and unknown time are on neither side of the fraction.
 * `over` is the time that the figure is about, whether or not a monitor existed then.
 */
export const availabilityOf = (
  intervals: readonly StateInterval[],
  over: readonly Span[] = intervals,
): Availability => {
  const ms = { up: 0, degraded: 0, down: 0, unknown: 0, maintenance: 0 };
  for (const { from, to, state } of intervals) ms[state] += to - from;
  const available = ms.up + ms.degraded;
  const measured = available + ms.down;
  return {
    upMs: ms.up,
    degradedMs: ms.degraded,
    downMs: ms.down,
    unknownMs: ms.unknown,
    maintenanceMs: ms.maintenance,
    coverage: { of: 'time', measured, whole: lengthOf(over) - ms.maintenance },
    ...(measured > 0 && { percent: Math.floor((available * 100_000) / measured) / 1_000 }),
  };
};

/** The downtime beyond what the target allows. Positive exactly if the target is missed. */
export const overrunOf = ({ upMs, degradedMs, downMs }: Availability, target: number): number =>
  Math.ceil(downMs - ((upMs + degradedMs + downMs) * (100_000 - Math.round(target * 1_000))) / 100_000);

/** A measured outage misses the target whatever the coverage, but it is met only if it would be with all other time down. */
export const verdictOf = (figures: Availability, target: number): { met?: boolean } => {
  if (overrunOf(figures, target) > 0) return { met: false };
  const { measured, whole } = figures.coverage;
  const atWorst = { ...figures, downMs: figures.downMs + whole - measured };
  return measured > 0 && overrunOf(atWorst, target) <= 0 ? { met: true } : {};
};

/** The parts of `spans` that lie outside all of `gaps`. */
export const without = <S extends Span>(spans: readonly S[], gaps: readonly Span[]): S[] =>
  gaps.reduce<S[]>(
    (left, { from, to }) => [
      ...clip(left, { from: -Infinity, to: from }),
      ...clip(left, { from: to, to: Infinity }),
    ],
    [...spans],
  );
