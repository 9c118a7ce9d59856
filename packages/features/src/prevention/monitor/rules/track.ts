/** A monitor's states as a pure function of its results in time order. */
import type {
  MonitorSettings,
  Sample,
  StateChange,
  Streak,
  Tracker,
  Verdict,
} from '@perennial/domain/prevention/availability/rules';
import { intervalOf, timeoutOf } from './schedule.ts';

export type TrackRules = Pick<MonitorSettings, 'probe' | 'everyMs' | 'failAfter' | 'recoverAfter'>;

export const untracked: Tracker = {
  state: 'unknown',
  since: 0,
  lastAt: 0,
  staleAt: 0,
  silentFrom: 0,
  streaks: {},
  recent: 0,
  flapping: false,
  changes: 0,
};

/** Counts the switches between success and failure within the last 20 results. */
const flaps = { window: 20, beginAt: 6, endAt: 2 };

const switchesIn = (recent: number): number =>
  ((recent ^ (recent >> 1)) & (2 ** (flaps.window - 1) - 1)).toString(2).replaceAll('0', '').length;

const streaksAfter = ({ streaks }: Tracker, { at, verdict }: Sample): Tracker['streaks'] => {
  const kinds = ([verdict === 'up' ? 'up' : 'notUp', verdict === 'down' ? 'down' : 'notDown'] as const).map(
    (kind) => [kind, { since: streaks[kind]?.since ?? at, n: (streaks[kind]?.n ?? 0) + 1 }],
  );
  return Object.fromEntries(kinds);
};

/** A confirmed change is dated from the first result of the streak that confirmed it. */
const confirmed = (
  { state, streaks, flapping }: Tracker,
  { at, verdict }: Sample,
  { failAfter, recoverAfter }: TrackRules,
): StateChange | undefined => {
  const after = (streak: Streak | undefined, n: number, to: Verdict) =>
    streak && streak.n >= n ? { at: streak.since, state: to } : undefined;
  const working = flapping ? 'degraded' : verdict;
  if (state === 'down') return after(streaks.notDown, recoverAfter, working);
  const down = after(streaks.down, failAfter, 'down');
  if (down) return down;
  if (state === 'unknown') return verdict === 'down' ? undefined : { at, state: working };
  if (flapping) return { at, state: 'degraded' };
  return state === 'up' ? after(streaks.notUp, failAfter, 'degraded') : after(streaks.up, recoverAfter, 'up');
};

/** `samples` are later than `from.lastAt`, in time order and without repeats. */
export const track = (
  from: Tracker,
  samples: readonly Sample[],
  rules: TrackRules,
): { tracker: Tracker; changes: StateChange[] } => {
  const tracker = { ...from };
  const changes: StateChange[] = [];
  const enter = (change: StateChange | undefined): void => {
    if (!change || change.state === tracker.state) return;
    const at = Math.max(change.at, tracker.since);
    changes.push({ at, state: change.state });
    Object.assign(tracker, { state: change.state, since: at, changes: tracker.changes + 1 });
  };
  /** Failures that were never confirmed or refuted are unknown too. */
  const doubtfulFrom = (at: number) =>
    (tracker.state === 'down' ? tracker.streaks.notDown : tracker.streaks.down)?.since ?? at;
  const lose = (at: number): void => {
    enter({ at, state: 'unknown' });
    tracker.streaks = {};
  };
  const interval = intervalOf(rules);
  for (const sample of samples) {
    if (sample.at > tracker.staleAt) lose(tracker.silentFrom);
    if (sample.verdict === 'unknown') lose(doubtfulFrom(sample.at));
    else {
      tracker.streaks = streaksAfter(tracker, sample);
      tracker.recent = ((tracker.recent << 1) | Number(sample.verdict === 'down')) & (2 ** flaps.window - 1);
      const switches = switchesIn(tracker.recent);
      tracker.flapping = tracker.flapping ? switches > flaps.endAt : switches >= flaps.beginAt;
      enter(confirmed(tracker, sample, rules));
    }
    tracker.lastAt = sample.at;
    tracker.silentFrom = doubtfulFrom(sample.at + interval);
    tracker.staleAt = sample.at + 2 * interval + timeoutOf(rules) + 2_000;
  }
  return { tracker, changes };
};

/** The state at `now`. Silence is unknown. */
export const stateNow = (tracker: Tracker = untracked, now: number): StateChange =>
  now > tracker.staleAt && tracker.state !== 'unknown'
    ? { at: Math.max(tracker.silentFrom, tracker.since), state: 'unknown' }
    : { at: tracker.since, state: tracker.state };

const severity: readonly Verdict[] = ['unknown', 'up', 'degraded', 'down'];

/** In time order, one for each instant. Of two that disagree the worse counts, whichever came first. */
export const inOrder = <S extends Sample>(samples: readonly S[]): S[] =>
  samples
    .toSorted((a, b) => a.at - b.at || severity.indexOf(b.verdict) - severity.indexOf(a.verdict))
    .filter((sample, i, all) => sample.at !== all[i - 1]?.at);
