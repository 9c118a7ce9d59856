import { plannedDowntimeMs } from '@perennial/domain/delivery/upgrade/site/downtime/rules';
import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aReport } from '@perennial/domain/delivery/upgrade/testing/a-report';
import { opening } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { expect, test } from 'vitest';
import { isDown, upgradeActions } from './actions.ts';
import { withCheckpoint } from './checkpoint.ts';
import { currentDetails } from './details.ts';
import { countKey } from './hold.ts';
import { always, lead, minute, play } from './testing/play.ts';
import { windowNeededMs } from './time.ts';

const hour = 60 * minute;
const schedule = {
  ...always,
  windows: { ...always.windows, weekly: [], extra: [{ from: opening, to: opening + 8 * hour }] },
};
/** Only the installation is manual, so a rollback would restore by script. */
const mixed = aPlan({ version: 2, recipe: { ...aPlan().recipe, apply: aManualPlan().recipe.apply } });

const report = (s, verdict = 'passed') => s.say('report', aReport(s.record().task.number, verdict));
/** Passes every task before `until`, and returns their names. */
const work = (s, until?: string) => {
  const names = [];
  for (s.run(); s.record().task && s.record().task.action !== until; s.run()) {
    names.push(s.record().task.action);
    report(s);
  }
  return names;
};
const at = (action?: string, plan = aManualPlan()) => {
  const s = play({ plan, schedule });
  s.start();
  work(s, action);
  return s;
};
const verification = ['after stock', 'undo stop', 'after site.version', 'after login'];

test('a rehearsal by hand goes there and back, and the site is verified both times', () => {
  const s = play({ plan: aManualPlan(), site: { wave: 0 } });
  s.start();
  expect(work(s)).toEqual([
    'before site.version',
    'before login',
    'run backup',
    'run restore-check',
    'run stop',
    'before stock',
    'run snapshot',
    'run install',
    ...verification,
    'run stop',
    'site.copy',
    'undo snapshot',
    ...verification,
  ]);
  expect(s.names()).toEqual(['pre-flight', 'invariants', 'compare', 'verify', 'compare', 'verify']);
  expect(s.record()).toMatchObject({ outcome: 'rolled-back', safetyCopies: [{ location: 'D:/copy.bak' }] });
});

test('silence reminds, escalates and passes the turn-back point, but neither succeeds nor restores', () => {
  const s = at('run install', mixed);
  s.wait(10 * minute);
  expect(s.kinds().at(-1)).toBe('task-reminded');
  s.wait(72 * hour);
  expect(s.kinds()).toContain('task-escalated');
  expect(s.kinds().filter((kind) => kind === 'turn-back-escalated')).toHaveLength(1);
  expect([s.record().task.action, s.record().rollback]).toEqual(['run install', undefined]);
  expect(currentDetails(s.state(), 0, { locale: 'en', offsets: [[0, 0]] })).toMatch(
    /Waiting for a person.*run install/,
  );
  report(s);
  expect(s.record().rollback.cause).toBe('window');
});

test('a longer window moves the turn-back point, and the upgrade finishes', () => {
  const s = at('run install');
  s.wait(9 * hour);
  s.say('extend-window', { until: s.now() + 5 * hour, reason: 'agreed' });
  expect(s.record().task.turnBackAt).toBeGreaterThan(s.now());
  work(s);
  expect(s.record().outcome).toBe('done');
});

test.each([
  ['a rollback command', (s) => s.say('rollback', { reason: 'no', now: true })],
  ['an abort', (s) => s.order({ name: 'abort', by: lead, reason: 'no' })],
  ['the rollback of its wave', (s) => s.order({ name: 'rollback', now: true, by: lead, reason: 'no' })],
])('%s waits for the person', (_, stop) => {
  const s = at('run install', mixed);
  stop(s);
  s.wait(24 * hour);
  expect([s.record().rollback, s.status()]).toEqual([undefined, 'troubled']);
  report(s);
  s.run();
  expect(s.record()).toMatchObject({ outcome: 'rolled-back', rollback: { cause: 'person' } });
  expect(s.names()).not.toContain('run schema');
});

test('after a failed report, only a rollback that asks a person first starts by itself', () => {
  const [scripted, manual] = [at('run install', mixed), at('run install')];
  for (const s of [scripted, manual]) {
    report(s, 'failed');
    expect(s.record().state).toBe('blocked');
    s.wait(24 * hour);
  }
  expect(scripted.record().rollback).toBeUndefined();
  expect(scripted.kinds()).toContain('turn-back-escalated');
  expect(manual.record().task).toMatchObject({ action: 'run stop', stage: 'rollback' });
});

test('a lost workflow keeps the task, and restores nothing', () => {
  const lost = at('run install', mixed);
  const s = play({ plan: mixed, schedule, site: withCheckpoint(lost.state()), at: lost.now() });
  expect(s.say('skip', { reason: 'no' })).toBe('task.open');
  s.say('rollback', { reason: 'no', now: true });
  s.wait(24 * hour);
  expect([s.record().rollback, s.record().heldRollback]).toEqual([undefined, undefined]);
  expect(s.say('report', aReport(lost.record().task.number))).toBeUndefined();
  expect(s.record().heldRollback).toBeDefined();
});

test('a second, late or unauthorised report is refused', () => {
  const s = at('run backup');
  const body = aReport(s.record().task.number);
  expect(s.say('report', body, { ...lead, role: 'qa' })).toBe('task.role');
  expect(s.say('report', body, { ...lead, kind: 'key' })).toBe('person.needed');
  expect([s.say('report', body), s.say('report', body)]).toEqual([undefined, 'task.closed']);
  const late = aReport(s.record().task.number);
  s.say('skip', { reason: 'next week' });
  expect(s.kinds()).toContain('task-cancelled');
  expect(s.say('report', late)).toBe('task.closed');
});

test('a lead can fail another role’s step, but not pass it', () => {
  const s = at('before site.version', aManualPlan({}, 'customer'));
  expect([report(s), report(s, 'inconclusive')]).toEqual(['task.role', undefined]);
});

test('a baseline can be corrected until the installation begins', () => {
  const s = at('run snapshot');
  s.say('report', aReport(s.record().correctable[0].number, 'passed', 'right.csv'));
  const [{ number }] = s.record().correctable;
  work(s, 'run install');
  expect(s.say('report', aReport(number))).toBe('task.closed');
  expect(s.record().uploads.stock.name).toBe('right.csv');
});

test('a retry after a difference asks again, against the same baseline', () => {
  const s = at('after stock');
  report(s, 'failed');
  const [{ number }] = s.record().correctable;
  s.say('retry', {});
  expect(s.say('report', aReport(number))).toBe('task.closed');
  expect(work(s)).toEqual(verification);
});

test('a late rollback is held even if every manual step has an undo', () => {
  const { recipe } = aManualPlan();
  const s = at(undefined, aManualPlan({ recipe: { ...recipe, apply: [{ ...recipe.stop, id: 'install' }] } }));
  s.say('rollback', { reason: 'prices', now: true });
  expect(countKey(s.state())).toBeDefined();
  expect(s.record().task).toBeUndefined();
});

test('validation asks a window for the time that the workflow reserves', () => {
  const state = play({ plan: aManualPlan({ rehearsal: { site: 'a', waived: true } }) }).state();
  expect(plannedDowntimeMs(state.terms)).toBe(
    windowNeededMs(state, upgradeActions(state.terms).find(isDown)),
  );
});
