/** Automatic actions at deadlines. */

import { office } from '@perennial/domain/contracts/sla/testing/clocks';
import { defaultDisplay } from '@perennial/domain/platform/flow/display/rules';
import { expect, test } from 'vitest';
import type { StepResult } from './activities.ts';
import { currentDetails } from './details.ts';
import { aPlan, opening, play } from './testing/play.ts';

const hour = 3_600_000;
const phases = { requirements: { plannedMs: 10 * hour } };
const kinds = ['phase-warning', 'phase-late', 'phase-escalated'];
const sla = (game: ReturnType<typeof play>) =>
  game
    .state()
    .events.filter((e) => kinds.includes(e.kind))
    .map((e) => [e.kind, (e.at - opening) / hour]);

const begun = () => {
  const game = play(aPlan({ phases }));
  game.say('start', {});
  return game;
};

test('a phase warns at 80 %, is late at 100, escalates at 150, each at its instant however late it is noticed', () => {
  const game = begun();
  game.wait(8 * hour - 1);
  expect(sla(game)).toEqual([]);
  expect(game.next()).toEqual({
    at: opening + 8 * hour,
    kind: 'warning',
    label: 'requirements: warn at 80 %',
  });
  game.wait(1);
  expect(sla(game)).toEqual([['phase-warning', 8]]);
  game.wait(30 * hour);
  expect(sla(game)).toEqual([
    ['phase-warning', 8],
    ['phase-late', 10],
    ['phase-escalated', 15],
  ]);
  expect(game.next()).toBeUndefined();
});

test('paused time never counts, and a pause disarms', () => {
  const game = begun();
  game.wait(5 * hour);
  game.say('pause', { reason: 'month end' });
  expect(game.next()).toBeUndefined();
  game.wait(100 * hour);
  expect(sla(game)).toEqual([]);
  game.say('resume', {});
  expect(game.next()?.at).toBe(opening + 108 * hour);
  expect(game.record().phases[0]?.pausedMs).toBe(100 * hour);
});

test('a phase that waits for people has no deadline before the calendar has answered, and again after a pause', () => {
  const hours = { people: office, versionOf: () => 1 };
  const game = play(aPlan({ phases }), hours);
  game.say('start', {});
  expect(game.next()).toBeUndefined();
  const dueAt = game.plan();
  // Monday 09:00 in China, and nine hours are open each day.
  expect(dueAt).toBe(opening + 25 * hour);
  expect(game.next()).toEqual({
    at: opening + 8 * hour,
    kind: 'warning',
    label: 'requirements: warn at 80 %',
  });
  game.wait(8 * hour);
  game.say('pause', { reason: 'month end' });
  game.wait(20 * hour);
  game.say('resume', {});
  expect(game.next()).toBeUndefined();
  // Two of its hours are left, and it is Tuesday 13:00.
  expect(game.plan()).toBe(opening + 30 * hour);
  expect(sla(game)).toEqual([['phase-warning', 8]]);
});

test('a table of which nothing is heard for ten minutes is looked for; one that is paused is not', () => {
  const game = play(aPlan({ rehearsals: { count: 0 } })).through('approval');
  game.approve('load');
  game.dispatch({
    type: 'approval',
    outcome: { no: 'M-1.load.1', state: 'executing', at: game.now(), breakGlass: false, mayNotExecute: [] },
  });
  for (const work of game.due()) game.answer(work);
  expect(game.record().tables[0]?.state).toBe('copying');
  game.wait(600_000);
  game.wait(600_000);
  expect(game.record().tables[0]?.silences).toBe(2);
  game.say('pause', { reason: 'x' });
  game.wait(6_000_000);
  expect(game.record().tables[0]?.silences).toBe(2);
});

test('changes are followed within seconds at first, soon again while there are any, and ever more seldom while there are none', () => {
  const game = play().through('go-no-go');
  expect(game.due()).toEqual([]);
  // Pending progress is flushed first.
  expect(game.next()?.kind).toBe('show');
  game.dispatch({ type: 'flushing' });
  expect(game.next()).toMatchObject({ kind: 'wake', label: 'next changes' });
  const quiet: StepResult = { verdict: 'passed', findings: [], counts: { applied: 0, caughtUp: 1 } };
  const rests = [2, 4, 8, 15, 15, 30, 60, 120, 240, 300, 300];
  for (const [i, seconds] of rests.entries()) {
    const { lastAt = 0 } = game.record().delta ?? {};
    game.wait(lastAt + seconds * 1_000 - 1 - game.now());
    expect(game.due()).toEqual([]);
    game.wait(1);
    expect(game.due().map((w) => w.step)).toEqual(['applyDelta']);
    for (const work of game.due()) game.answer(work, () => (i < 4 ? undefined : quiet));
  }
});

test('the reverse window closes by itself, and hypercare goes on', () => {
  const game = play().through('hypercare');
  const { until } = game.record().reverse ?? { until: 0 };
  game.wait(until - game.now());
  game.settle();
  expect(game.record()).toMatchObject({ phase: 'hypercare', reverse: { closedAt: expect.any(Number) } });
  expect(game.kinds()).toContain('reverse-closed');
});

test('the countdown ends before the approval has said that it holds: the freeze waits for its word', () => {
  const game = play().through('go-no-go');
  game.approve('go-no-go');
  game.say('cutover', { checklist: ['backup'] });
  game.wait(60_000);
  expect(game.record().cutover?.frozenAt).toBeUndefined();
  expect(game.due()).toEqual([]);
  game.outcome('M-1.go-no-go.1', 'executing');
  expect(game.record().cutover?.frozenAt).toBe(game.now());
});

test('the details name a blocker, on one line', () => {
  const blocked = play().through('end', ({ step }) =>
    step === 'profile'
      ? { verdict: 'failed', findings: [{ id: 'x', verdict: 'failed', evidence: 'a | pipe\nand a line' }] }
      : undefined,
  );
  expect(currentDetails(blocked.state(), blocked.now(), { ...defaultDisplay, locale: 'en' })).toContain(
    ': a \\| pipe and a line**\n',
  );
  expect(currentDetails(blocked.state(), blocked.now(), defaultDisplay)).toMatch(
    /须由工程师处理：..截止 .*，源库分析：原因见控制台..\n/,
  );
});

test('a table that is verified beside one that stands in the way is shown, although no event says so', () => {
  const game = play(aPlan({ rehearsals: { count: 0 } })).through('approval');
  game.approve('load');
  const finding = { id: 'L0.held-back', verdict: 'failed' as const, evidence: 'rows are held back' };
  game.settle(({ step, table }) => {
    if (step !== 'verifyTable') return undefined;
    if (table === 'items') return { verdict: 'failed', findings: [finding] };
    game.dispatch({ type: 'flushing' });
    expect(game.next()?.kind).not.toBe('show');
    return undefined;
  });
  expect(game.record().tables.map(({ state }) => state)).toEqual(['copied', 'verified']);
  expect(game.next()?.kind).toBe('show');
});
