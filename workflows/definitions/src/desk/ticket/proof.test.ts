/**
 * Compares the clocks of random ticket scenarios (10,000 in the soak run) with an oracle that reads only the
 * timeline.
 */

import { businessHours } from '@perennial/domain/contracts/calendar/hours';
import { clocksAsOf } from '@perennial/domain/contracts/sla/as-of';
import { thresholdId } from '@perennial/domain/contracts/sla/clock/rules';
import { clockAt } from '@perennial/domain/contracts/sla/clock-at';
import { explainClock } from '@perennial/domain/contracts/sla/explain';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import { sized } from '@perennial/testkit/env';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { calendars } from './testing/proof/calendars.ts';
import { expectedOf, oracleOf } from './testing/proof/oracle.ts';
import { type Game, runScenario, type Scenario, someScenario } from './testing/proof/scenario.ts';

/** Plain comparisons: an assertion library is too slow for millions of them. */
const must = (claim: boolean, what: string, ...about: unknown[]): void => {
  if (!claim) throw new Error(`${what}: ${JSON.stringify(about, null, 1)}`);
};

const openingOf = (game: Game) => {
  const [opened] = game.log;
  if (!opened) throw new Error('a ticket opens with an event');
  return opened;
};

/** Compares each step of a scenario with the oracle. */
const watchDues = () => {
  let oracle: ReturnType<typeof oracleOf> | undefined;
  let read = 1;
  return (game: Game, now: number): void => {
    oracle ??= oracleOf(openingOf(game));
    oracle.take(game.log.slice(read));
    read = game.log.length;
    const { clocks } = game.record();
    must(
      clocks.length === oracle.clocks.size,
      'other clocks',
      clocks.map((c) => c.name),
      [...oracle.clocks.keys()],
    );
    for (const clock of clocks) {
      const known = oracle.clocks.get(clock.name);
      if (!known) throw new Error(`the timeline knows no clock ${clock.name}`);
      const expected = expectedOf(known, oracle.facts, now);
      must(clock.state === expected.state, 'another state', now, expected, known, clock);
      if (clock.state === 'cancelled') continue;
      must(clock.dueAt === expected.dueAt, 'another due instant', expected, known, clock);
      must(clock.targetMs === expected.targetMs, 'another target', expected, clock);
      const view = clockAt(clock, now, calendars);
      must(view.elapsedMs === expected.elapsedMs, 'another elapsed time', now, view, expected, known, clock);
      must(
        view.dueAt === clock.dueAt && view.state === clock.state,
        'a reader sees another clock',
        view,
        clock,
      );
      must(
        view.elapsedMs > clock.targetMs || view.elapsedMs + view.remainingMs === clock.targetMs,
        'elapsed and remaining are not the target',
        view,
        clock,
      );
    }
  };
};

const explains = (clock: Clock, now: number): void => {
  if (clock.state === 'cancelled') return;
  const { entries, elapsedMs } = explainClock(clock, businessHours(clock.hours, calendars), now);
  const view = clockAt(clock, now, calendars);
  let reached = clock.startedAt;
  let sum = 0;
  for (const entry of entries) {
    sum += entry.countedMs;
    must(entry.from === reached && entry.to > entry.from && entry.totalMs === sum, 'a gap', entry, clock);
    reached = entry.to;
  }
  must(elapsedMs === view.elapsedMs, 'the ledger does not add up to elapsed', elapsedMs, view, clock);
  const isAhead = clock.dueAt !== null && clock.dueAt > now && clock.stoppedAt === undefined;
  if (isAhead) must(sum === clock.targetMs && reached === clock.dueAt, 'nor to the target', sum, clock);
};

/** Recurring clocks keep only their latest revisions. */
const comesRound = ({ goal }: Clock): boolean => goal === 'update' || goal === 'next-response';

const watchRevisions = () => {
  const before = new Map<string, Clock>();
  return (game: Game): void => {
    for (const clock of game.record().clocks) {
      const { revisions, revision } = clock;
      const old = before.get(clock.name);
      before.set(clock.name, clock);
      const last = revisions.at(-1);
      must(revision === (last?.revision ?? 1), 'the last revision is not the current one', clock);
      must(
        last === undefined || last.newDueAt === clock.dueAt,
        'the history does not end at the due instant',
        clock,
      );
      for (const [i, next] of revisions.entries()) {
        const previous = revisions[i - 1];
        if (!previous) continue;
        must(next.revision === previous.revision + 1, 'a gap between revisions', clock);
        must(next.oldDueAt === previous.newDueAt, 'a revision does not follow from the one before', clock);
      }
      if (!old) continue;
      must(revision >= old.revision, 'revisions began anew', old, clock);
      const kept = comesRound(clock) ? revisions.filter((r) => r.revision <= old.revision) : revisions;
      const were = comesRound(clock) ? old.revisions.slice(-kept.length) : old.revisions;
      if (comesRound(clock) && kept.length === 0) continue;
      must(
        JSON.stringify(kept.slice(0, were.length)) === JSON.stringify(were),
        'history was rewritten',
        old.revisions,
        revisions,
      );
    }
  };
};

/** Every past deadline has fired, including those moved into the past by replanning. */
const nothingForgotten = (game: Game, now: number): void => {
  const { clocks, state } = game.record();
  if (state === 'closed' || state === 'cancelled') return;
  for (const clock of clocks) {
    const isLive = clock.stoppedAt === undefined && ['running', 'breached'].includes(clock.state);
    if (!isLive) continue;
    for (const step of clock.steps)
      must(
        step.fired || step.dueAt === null || step.dueAt > now,
        'a step was forgotten',
        thresholdId(step),
        clock,
      );
    if (clock.state === 'running')
      for (const w of clock.warnings)
        must(w.fired || w.at === null || w.at > now, 'a warning was forgotten', w, clock);
  }
};

const firedOnce = (game: Game): void => {
  const seen = new Set<string>();
  for (const { clock, round, step } of game.calls) {
    const key = `${clock} ${round} ${thresholdId(step)} ${step.dueAt}`;
    must(
      step.dueAt === null || !seen.has(key),
      'called twice by one step for one due instant',
      key,
      game.log,
    );
    seen.add(key);
  }
  const breached = new Map<string, number>();
  for (const { kind, at, data } of game.log) {
    if (kind === 'clock-warning') {
      const key = `${data.clock} ${data.pct} ${at} ${data.dueAt}`;
      must(!seen.has(key), 'warned twice of one due instant', key, game.log);
      seen.add(key);
    }
    if (kind === 'clock-breached') {
      must(at === data.dueAt, 'a breach is not stamped with its due instant', data);
      must(breached.get(String(data.clock)) !== at, 'breached twice at one instant', data, game.log);
      breached.set(String(data.clock), at);
    }
    if (kind === 'breach-withdrawn') breached.delete(String(data.clock));
  }
};

/** A fixed seed makes results reproducible. */
const every = (numRuns: number, most: number, claim: (scenario: Scenario) => void): Promise<void> =>
  fc.assert(fc.property(someScenario(most), claim), { numRuns, seed: 20_260_214 });

test('random scenarios: state, due, target and elapsed match the oracle', {
  timeout: 480_000,
}, async () => {
  await every(sized(600, 10_000), 10, (scenario) => {
    const seen = [watchDues(), watchRevisions(), nothingForgotten];
    firedOnce(
      runScenario(scenario, (game, now) => {
        for (const watch of seen) watch(game, now);
      }),
    );
  });
});

test('random scenarios: every ledger adds up to elapsed and target, step by step', {
  timeout: 60_000,
}, async () => {
  await every(sized(120, 600), 10, (scenario) => {
    runScenario(scenario, (game, now) => {
      for (const clock of game.record().clocks) explains(clock, now);
    });
  });
});

type Known = Pick<Clock, 'name' | 'state' | 'dueAt' | 'target' | 'hours' | 'level' | 'pauses' | 'revision'>;

const knownOf = ({ name, state, dueAt, target, hours, level, pauses, revision, ...clock }: Clock): Known => ({
  name,
  state,
  dueAt,
  target,
  hours,
  level,
  pauses,
  revision,
  startedAt: clock.startedAt,
  stoppedAt: clock.stoppedAt,
  policy: clock.policy,
  pausesOn: clock.pausesOn,
  kind: clock.kind,
  goal: clock.goal,
  exchanges: clock.exchanges,
});

test('random scenarios: as-of reads reproduce the clocks of every earlier step', {
  timeout: 60_000,
}, async () => {
  await every(sized(120, 600), 10, (scenario) => {
    const steps = new Map<number, Clock[]>();
    // Of two steps at one instant the later one is what was known then.
    const game = runScenario(scenario, (g, now) => steps.set(now, g.record().clocks));
    for (const [now, were] of steps) {
      const read = clocksAsOf(game.record(), game.log, now, calendars);
      const [a, b] = [read, were].map((clocks) => JSON.stringify(clocks.map(knownOf)));
      must(a === b, `as of ${now} other clocks were known`, read, were);
      for (const [i, clock] of read.entries()) {
        const was = were[i];
        must(
          was !== undefined &&
            (comesRound(clock) || JSON.stringify(clock.revisions) === JSON.stringify(was.revisions)),
          'other revisions were known',
          clock,
          was,
        );
        if (clock.state !== 'cancelled')
          must(clock.elapsedMs === clockAt(was ?? clock, now, calendars).elapsedMs, 'elapsed', clock, was);
      }
    }
  });
});
