/** Windows and freezes park a site between actions. They never make it fail, and are never overrun. */

import type { OpenWindow, SiteSchedule } from '@perennial/domain/delivery/freeze/rules';
import { scheduleCase } from '@perennial/domain/delivery/freeze/testing/schedules';
import { openWindows } from '@perennial/domain/delivery/freeze/windows';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { opening } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { sized } from '@perennial/testkit/env';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { always, minute, play, type Script, type SiteDriver } from './testing/play.ts';

const hour = 60 * minute;
const day = 24 * hour;
const nights = (from: string, to: string): SiteSchedule => ({
  ...always,
  freezes: [],
  windows: { ...always.windows, weekly: [{ days: ['sat'], from, to }] },
});
const step = (id: string, timeoutMs: number) => ({ id, run: `./${id}`, undo: `./${id} undo`, timeoutMs });
const { recipe } = aPlan();
/** Two hours for the backup, one for the other steps and one for the rollback. */
const slow = aPlan({ recipe: { ...recipe, backup: step('backup', 2 * hour) } });
const saturday = Date.UTC(2026, 10, 7, 14);

/** Every upgrade and rollback action needs a window, except health checks of a site in service. */
const inWindows = ({ did }: SiteDriver, schedule: SiteSchedule, known?: readonly OpenWindow[]): void => {
  for (const { name, from, to } of did) {
    if (name === 'watch') continue;
    const open = known ?? openWindows(schedule, from - 7 * day, to + day);
    if (!open.some((w) => w.from <= from && to <= w.to))
      throw new Error(`${name} ran from ${new Date(from).toISOString()} to ${new Date(to).toISOString()}`);
  }
};

test('it waits for its first window, and begins when that opens', () => {
  const schedule = nights('22:00', '04:00');
  const game = play({ schedule });
  game.order({ name: 'begin' });
  game.dispatch({ type: 'flushing' });
  game.run(undefined, () => game.state().asking === undefined);
  expect(game.record()).toMatchObject({ state: 'waiting', window: { from: saturday } });
  // The window must be flushed even if a write is in progress: no other event occurs before it opens.
  game.dispatch({ type: 'flushed', seq: game.record().seq });
  expect(game.state().reflush).toBe(true);
  game.dispatch({ type: 'flushing' });
  game.dispatch({ type: 'flushed', seq: game.record().seq });
  expect(game.state().reflush).toBe(false);
  game.run();
  expect(game.did[0]?.from).toBe(saturday);
  expect(game.record().outcome).toBe('done');
});

test('a freeze that is agreed on while it waits for its window holds it, too', () => {
  const schedule = nights('22:00', '04:00');
  const game = play({ schedule });
  game.order({ name: 'begin' });
  game.run(undefined, () => game.state().asking === undefined);
  const name = { zh: '盘点', en: 'stocktaking' };
  schedule.freezes.push({ id: 'stock', name, when: { kind: 'span', from: '2026-11-06', to: '2026-11-09' } });
  game.run();
  expect(game.did[0]?.from).toBe(saturday + 7 * day);
  expect(game.record().outcome).toBe('done');
});

test('a freeze added during the backup prevents the drain', () => {
  const schedule: SiteSchedule = { ...always, freezes: [] };
  const game = play({ plan: slow, schedule });
  const name = { zh: '盘点', en: 'stocktaking' };
  const iso = (at: number) => new Date(at).toISOString();
  game.start((action) => {
    if (action.name !== 'run backup') return undefined;
    const when = { kind: 'span', from: iso(game.now() + hour), to: iso(game.now() + 9 * hour) } as const;
    if (schedule.freezes.length === 0) schedule.freezes.push({ id: 'stock', name, when });
    return { ms: 110 * minute };
  });
  expect(game.record().outcome).toBe('done');
  const off =
    game.did.find((one) => one.name === 'run maintenance') ??
    game.did.find((one) => one.name === 'invariants');
  expect(off && off.from - (game.did[0]?.from ?? 0)).toBeGreaterThanOrEqual(9 * hour);
  expect(game.kinds()).not.toContain('rollback-called');
});

test('removing a freeze lets a waiting site start automatically', () => {
  const schedule: SiteSchedule = { ...always, freezes: [] };
  const name = { zh: '盘点', en: 'stocktaking' };
  schedule.freezes.push({ id: 'stock', name, when: { kind: 'span', from: '2026-11-01', to: '2026-11-30' } });
  const game = play({ schedule });
  game.order({ name: 'begin' });
  game.run(undefined, () => game.state().asking === undefined);
  expect(game.record().state).toBe('waiting');
  const { window, seq } = game.record();
  game.dispatch({ type: 'flushing' });
  game.dispatch({ type: 'flushed', seq });
  game.wait(day);
  // The lookup finds no earlier window, so nothing is flushed.
  game.run(undefined, () => game.state().asking === undefined);
  expect(game.record().window?.from).toBe(window?.from);
  expect(game.state().reflush).toBe(false);
  schedule.freezes.pop();
  const gone = game.now();
  game.run();
  expect(game.record().outcome).toBe('done');
  expect((game.did[0]?.from ?? 0) - gone).toBeLessThanOrEqual(6 * hour);
});

test('an upgrade split over two windows keeps the backup and repeats the pre-flight', () => {
  const schedule = nights('22:00', '00:20');
  const game = play({ plan: slow, schedule });
  game.start((action) => (action.name === 'run backup' ? { ms: 110 * minute } : undefined));
  expect(game.record().outcome).toBe('done');
  expect(game.kinds()).toContain('parked');
  inWindows(game, schedule);
  const looked = game.did.filter((d) => d.name === 'pre-flight');
  expect(looked.map((d) => d.from)).toEqual([saturday, saturday + 7 * day]);
  expect(game.names().filter((name) => name === 'run backup')).toHaveLength(1);
  // The week between windows does not count as lateness.
  expect(game.kinds().filter((kind) => kind.startsWith('stage-l'))).toEqual([]);
});

test('short windows block the site until one is extended', () => {
  const game = play({ schedule: nights('22:00', '22:10') });
  game.start();
  expect(game.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'window' }] });
  expect(game.record().blockers[0]?.reason).toMatch(/No window in the next year is 0\.2 h long\./);
  expect(game.say('extend-window', { until: game.now() - 1, reason: 'x' })).toBe('window.past');
  expect(
    game.say('extend-window', { until: game.now() + 3 * hour, reason: 'agreed by phone' }),
  ).toBeUndefined();
  game.run();
  expect(game.record().outcome).toBe('done');
  expect(game.did[0]?.from).toBe(opening);
});

test('a step that takes longer than its window holds: back in service in time, and again in the next one', () => {
  const schedule = nights('22:00', '03:00');
  const plan = aPlan({ recipe: { ...recipe, apply: [step('install', 6 * hour)] } });
  const rehearsed = { 'run install': 10 * minute, 'undo install': minute };
  let nightsSeen = 0;
  const script: Script = ({ name }) => {
    if (name !== 'run install') return undefined;
    nightsSeen += 1;
    return { ms: nightsSeen === 1 ? 5 * hour : 10 * minute };
  };
  const game = play({ plan, schedule, terms: { expectedMs: rehearsed } });
  game.start(script, () => game.record().state === 'parked');
  expect(game.record()).toMatchObject({ rollback: { cause: 'window', verdict: 'passed' }, begun: [] });
  expect(game.now()).toBeLessThanOrEqual(saturday + 5 * hour);
  expect(game.status()).not.toBe('troubled');
  game.run(script);
  inWindows(game, schedule);
  expect(game.record().outcome ?? game.record().blockers[0]?.step).toBe('window');
});

test('a long pause causes no lateness and never leaves users offline', () => {
  const game = play();
  const pause = { name: 'pause', reason: 'month end', by: { id: 'lei', kind: 'person' } } as const;
  game.start(undefined, () => game.names().includes('run backup'));
  game.order(pause);
  game.run();
  expect(game.record().state).toBe('paused');
  game.wait(400 * day);
  expect(game.kinds().filter((k) => k.startsWith('stage-') && k !== 'stage-entered')).toEqual([]);
  game.order({ name: 'resume' });
  game.run(undefined, () => game.names().includes('run install'));
  game.order(pause);
  game.run();
  // The site had to continue until users were back online.
  expect(game.record()).toMatchObject({ outcome: 'done' });
  expect(game.record().downSince).toBeUndefined();
});

const steps = { backup: step('backup', 3 * hour), apply: [step('install', 3 * hour)], migrate: [] };

test('in random schedules no step runs outside its window, whatever time it takes', async () => {
  const length = fc.integer({ min: 1, max: 120 });
  const ends = new Set<string>();
  await fc.assert(
    fc.property(scheduleCase, length, length, length, ({ schedule, from }, backup, install, expected) => {
      const took: Record<string, number> = { 'run backup': backup, 'run install': install };
      const known = ['pre-flight', 'run backup', 'invariants', 'run install', 'verify'];
      const expectedMs = Object.fromEntries(known.map((name) => [name, expected * minute]));
      const plan = aPlan({ recipe: { ...recipe, ...steps } });
      const open = openWindows(schedule, from, from + 60 * day);
      const game = play({ plan, schedule, at: from, terms: { expectedMs }, quick: open });
      game.start(({ name }) => ({ ms: (took[name] ?? 1) * minute }));
      inWindows(game, schedule, open);
      const { outcome, state, downSince } = game.record();
      ends.add(outcome ?? state);
      expect(downSince).toBeUndefined();
      // Only a missing window may block it.
      if (outcome !== 'done') expect(game.record().blockers.map((b) => b.step)).toEqual(['window']);
    }),
    { numRuns: sized(600, 10_000), seed: 7 },
  );
  expect([...ends].sort()).toEqual(['blocked', 'done']);
}, 300_000);
