/**
 * Explains a due time as contiguous intervals of counted, paused and closed time, from the clock's start to its stop
 * or now, and on to the due time.
 */
import type { BusinessHours } from '../calendar/rules.ts';
import { closedStretches } from './explain/closed.ts';
import type { LedgerEntry } from './explain/entry.ts';
import { folded } from './explain/fold.ts';
import { stretches } from './explain/stretches.ts';
import type { Clock } from './rules.ts';

export type Explanation = {
  entries: LedgerEntry[];
  /** The stop time, or now. */
  until: number;
  /** Counted time up to `until`. */
  elapsedMs: number;
};

/** Default limit of individual entries. A business year has about 500. */
export const defaultMaxEntries = 2_000;

/** A cancelled clock counts up to its last planning. */
const endOf = (clock: Clock, now: number): number => {
  const { stoppedAt, startedAt, asOf, state } = clock;
  return Math.max(startedAt, stoppedAt ?? (state === 'cancelled' ? asOf : Math.max(now, asOf)));
};

/** Splits the timeline at `until` and at the due time, so that no entry spans either. */
const partsOf = ({ startedAt, dueAt, stoppedAt, state }: Clock, until: number) => {
  const due = dueAt === null || dueAt <= startedAt ? undefined : dueAt;
  const past =
    due !== undefined && due < until
      ? [
          { from: startedAt, to: due },
          { from: due, to: until },
        ]
      : [{ from: startedAt, to: until }];
  const isLive = stoppedAt === undefined && state !== 'cancelled';
  return {
    past,
    ahead: isLive && due !== undefined && due > until ? [{ from: until, to: due }] : [],
  };
};

type Bare = Omit<LedgerEntry, 'totalMs'>;

const running = (
  hours: BusinessHours,
  closedIn: ReturnType<typeof closedStretches>,
  { from, to }: { from: number; to: number },
  ahead: boolean,
): Bare[] => {
  const out: Bare[] = [];
  const close = (until: number): void => {
    const since = out.at(-1)?.to ?? from;
    for (const { closed, ...stretch } of closedIn(since, until))
      out.push({ ...stretch, kind: 'closed', countedMs: 0, ahead, closed });
  };
  for (const { from: open, to: end, ...window } of hours.spans(from, to)) {
    close(open);
    out.push({ from: open, to: end, kind: 'counted', countedMs: end - open, ahead, window });
  }
  close(to);
  return out;
};

const withTotals = (entries: Bare[]): LedgerEntry[] => {
  let totalMs = 0;
  return entries.map((entry) => {
    totalMs += entry.countedMs;
    return { ...entry, totalMs };
  });
};

/**
 * `hours` must be the clock's own. Past counted entries sum to the elapsed time, and with future ones to the target.
 * Beyond the entry limit (default 2,000), the oldest are merged, except pauses.
 * @throws DomainError `request.invalid` if the calendar does not cover the years.
 */
export const explainClock = (
  clock: Clock,
  hours: BusinessHours,
  now: number,
  maxEntries = defaultMaxEntries,
): Explanation => {
  const until = endOf(clock, now);
  const closedIn = closedStretches(hours);
  const { past, ahead } = partsOf(clock, until);
  const bare = [
    ...past.map((part) => ({ ...part, ahead: false })),
    ...ahead.map((part) => ({ ...part, ahead: true })),
  ].flatMap((part) =>
    stretches(clock.pauses, part.from, part.to).flatMap(({ from, to, pause }): Bare[] =>
      pause
        ? [{ from, to, kind: 'paused', countedMs: 0, ahead: part.ahead, pause }]
        : running(hours, closedIn, { from, to }, part.ahead),
    ),
  );
  const entries = withTotals(folded(bare, maxEntries));
  return { entries, until, elapsedMs: entries.findLast((e) => !e.ahead)?.totalMs ?? 0 };
};
