/** Checks the quarterly report against an independent reading of events produced by the real reducer. */

import { promiseFacts } from '@perennial/domain/contracts/quarterly-report/promise-facts';
import { quarterlyReport } from '@perennial/domain/contracts/quarterly-report/report';
import { someFacts } from '@perennial/domain/contracts/quarterly-report/testing/facts';
import { plainly } from '@perennial/domain/contracts/quarterly-report/testing/plainly';
import { ticketFact } from '@perennial/domain/contracts/quarterly-report/ticket-fact';
import { pausesInTimeline } from '@perennial/domain/contracts/sla/course/rules';
import { type Level, requiredLevels } from '@perennial/domain/desk/ticket/rules';
import { replayTicket } from '@perennial/features/customers/annual-review/rules/replay';
import { sized } from '@perennial/testkit/env';
import { aPolicy } from '@perennial/testkit/flow/a-ticket';
import { aPlan, aRecord, customer } from '@perennial/testkit/flow/command';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { day, hour, opening, play, someTerms } from './testing/play.ts';

const period = { name: '2026-Q1', from: opening + 3 * day, to: opening + 30 * day };

/** Response targets in hours, 24x7 and never paused. */
const promised: Record<Level, number> = { P1: 1, P2: 4, P3: 24 };
const answered = (level: Level) => ({
  clocks: [aPolicy('response', promised[level] * hour, { pausesOn: [] })],
});
const terms = someTerms({ levels: { P1: answered('P1'), P2: answered('P2'), P3: answered('P3') } });

type Game = ReturnType<typeof play>;
const acts = {
  answer: (game: Game, at: number) => game.say('respond', aPlan, at),
  ask: (game: Game, at: number) => game.say('messages', { text: 'any news?' }, at, { actor: customer }),
  hold: (game: Game, at: number) => game.say('hold', { on: 'customer', reason: 'a sample is missing' }, at),
  resume: (game: Game, at: number) => game.say('resume', {}, at),
  solve: (game: Game, at: number) => {
    game.say('triage', { class: 'data' }, at);
    game.say('respond', aPlan, at);
    game.say('start', {}, at);
    game.say('propose-fix', { summary: 'replayed', changeRecord: aRecord }, at);
    const checks = (['function', 'data', 'regression'] as const).map((kind) => ({
      kind,
      result: 'pass' as const,
    }));
    game.say('verify', { checks }, at);
  },
  accept: (game: Game, at: number) => game.say('accept', { rating: 4 }, at, { actor: customer }),
  reopen: (game: Game, at: number) => game.say('reopen', { reason: 'again' }, at, { actor: customer }),
} as const;
const names = ['answer', 'ask', 'hold', 'resume', 'solve', 'solve', 'accept', 'reopen'] as const;

const aGame = fc.record({
  level: fc.constantFrom(...requiredLevels),
  after: fc.integer({ min: 0, max: 40 * 24 }),
  steps: fc.array(fc.tuple(fc.constantFrom(...names), fc.integer({ min: 1, max: 90 })), { maxLength: 9 }),
});

/** Illegal commands are refused, as in production. */
const played = (
  { level, after, steps }: { level: Level; after: number; steps: [keyof typeof acts, number][] },
  i: number,
  under = terms,
) => {
  const openedAt = opening + after * hour;
  const game = play({ level, openedAt, terms: under, number: 1_001 + i });
  let now = openedAt;
  for (const [name, hours] of steps) {
    now += hours * hour;
    acts[name](game.until(now), now);
    game.flush();
  }
  game.until(Math.max(now, period.to)).flush();
  return { ...game.record(), events: game.log };
};

/** SLA attainment, computed only from the opening and the first response. */
const keptPlainly = (tickets: ReturnType<typeof played>[]) => {
  const due = tickets
    .map(({ level, openedAt, events }) => ({
      at: openedAt + promised[level] * hour,
      answer: events.find(({ kind }) => kind === 'responded')?.at ?? Number.POSITIVE_INFINITY,
    }))
    .filter(({ at }) => at >= period.from && at < period.to);
  return { part: due.filter(({ at, answer }) => answer <= at).length, whole: due.length };
};

test('metrics of random desks match a plain count of their event logs', async () => {
  await fc.assert(
    fc.property(fc.array(aGame, { maxLength: 8 }), (games) => {
      const tickets = games.map((game, i) => played(game, i));
      const of = { period, until: period.to };
      const { figures } = quarterlyReport(
        someFacts({
          ...of,
          tickets: tickets.flatMap((one) => ticketFact(one, period.to) ?? []),
          promises: promiseFacts(tickets, of),
        }),
      );
      expect(Object.fromEntries(figures.map(({ metric, value }) => [metric, value]))).toMatchObject(
        plainly(tickets, period),
      );
      expect(figures.find(({ metric }) => metric === 'sla-attainment')?.of).toEqual(keptPlainly(tickets));
    }),
    { numRuns: sized(50, 150) },
  );
});

test('the generated desks include responses, resolutions and reopenings', () => {
  const steps: [keyof typeof acts, number][] = [
    ['answer', 1],
    ['hold', 1],
    ['resume', 2],
    ['solve', 1],
    ['reopen', 10],
    ['solve', 5],
    ['accept', 1],
  ];
  const told = plainly([played({ level: 'P1', after: 4 * 24, steps }, 0)], period);
  expect(told).toMatchObject({
    'tickets-resolved': 1,
    'reopen-rate': 50,
    'satisfaction': 100,
    'first-contact-resolution': 0,
    'first-response-time': hour,
    'resolution-time': 8 * hour,
  });
});

test('a what-if gives what the desk would have recorded under the other terms', async () => {
  const office = { kind: 'weekdays', tz: 'Asia/Shanghai', from: '09:00', to: '18:00' };
  const clocks = [
    aPolicy('response', 2 * hour, { hours: office }),
    aPolicy('workaround', 50 * hour, { pausesOn: [] }),
    aPolicy('resolution', 20 * hour, { hours: office, pausesOn: ['customer', 'verifying'] }),
  ];
  const other = someTerms({ levels: { P1: { clocks }, P2: { clocks }, P3: { clocks } } });
  const of = { period, until: period.to };
  const outcomes = new Set();
  await fc.assert(
    fc.property(aGame, (game) => {
      const [past, expected] = [played(game, 0), played(game, 0, other)];
      fc.pre(past.openedAt < period.to && past.events.every(({ at }) => at <= period.to));
      const replayed = replayTicket(past, pausesInTimeline(past.events), {
        ...of,
        contract: other,
        tier: 'standard',
      });
      const decided = promiseFacts([expected], of).filter(({ outcome }) => outcome !== 'running');
      // Elapsed lateness is a fact of the credit, not of the report.
      expect(replayed.map(({ lateMs: _, ...promise }) => promise)).toEqual(
        decided.map(({ group: _, ...promise }) => promise),
      );
      for (const { clock, outcome } of replayed) outcomes.add(`${clock} ${outcome}`);
    }),
    { numRuns: sized(150, 3_000) },
  );
  expect(outcomes.size).toBe(6);
});
