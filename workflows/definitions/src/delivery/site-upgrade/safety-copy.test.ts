import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { countKey } from './hold.ts';
import { minute, play } from './testing/play.ts';
import { rollbackMs } from './time.ts';

const { recipe } = aPlan();
const planWith = (safetyCopy = {}) =>
  aPlan({
    safetyCopy: { rerunBackup: true, ...safetyCopy },
    recipe: {
      ...recipe,
      backup: { ...recipe.backup, timeoutMs: 240 * minute },
      migrate: [{ id: 'schema', run: 'x', timeoutMs: minute }],
    },
  });
const failed = { verdict: 'failed' };
const script =
  (answers = {}) =>
  ({ name }, { attempt }) =>
    ({
      'run schema': failed,
      'site.copy': { copy: { location: `/copy-${attempt}`, caveats: [] } },
      ...answers,
    })[name];
const failingUpgrade = (policy, answers) => {
  const site = play({ plan: planWith(policy) });
  site.start(script(answers));
  return site;
};
const startOf = (site, name) => site.did.find((one) => one.name === name)?.from;
const copyEvents = (site) => site.kinds().filter((kind) => /^copy|blocked/.test(kind));

test('a failed copy stops the rollback until a person retries it', () => {
  const site = failingUpgrade({}, { 'site.copy': failed });
  expect([site.names().at(-1), site.record().state]).toEqual(['site.copy', 'blocked']);
  site.say('retry', {});
  site.run(script());
  expect(copyEvents(site)).toEqual(['blocked', 'copy-escalated', 'copy-saved']);
  expect(site.record()).toMatchObject({
    outcome: 'rolled-back',
    safetyCopies: [{ location: expect.any(String) }],
  });
});

test('accepting one failed copy does not excuse the next', () => {
  const site = failingUpgrade({}, { 'site.copy': failed });
  site.say('accept', { finding: 'site.copy', reason: 'saved to /mnt' });
  site.run(script({ 'undo snapshot': failed }));
  expect(site.record().safetyCopies[0].caveats[0]).toMatch(/^lei .*saved to \/mnt/);
  site.say('retry', {});
  site.run(script({ 'site.copy': failed }));
  expect(site.record().blockers).toMatchObject([{ step: 'site.copy' }]);
});

test.each([
  ['fails', failed, 11],
  ['hangs', { ms: 999 * minute }, 15],
])('the plan can restore without a copy that %s, after its waiting time', (_, answer, minutes) => {
  const site = failingUpgrade(
    { plannedMs: 5 * minute, waitMs: 10 * minute, onFailure: 'restore' },
    { 'site.copy': answer },
  );
  expect(startOf(site, 'undo install') - startOf(site, 'site.copy')).toBe(minutes * minute);
  expect([site.record().outcome, copyEvents(site).at(-1)]).toEqual(['rolled-back', 'copy-skipped']);
});

test('a signed loss is never discarded automatically without its copy', () => {
  const site = play({ plan: planWith({ onFailure: 'restore' }) });
  site.start();
  site.say('rollback', { reason: 'slow', now: true });
  site.dispatch({ type: 'counted', result: { type: 'failed', key: countKey(site.state()), reason: 'x' } });
  site.dispatch({
    type: 'approval',
    outcome: { no: site.record().heldRollback.approval, state: 'executing' },
  });
  site.run(script({ 'site.copy': failed }));
  expect([site.names().at(-1), site.record().state]).toEqual(['site.copy', 'blocked']);
});

test('a slow copy pages people, and goes on', () => {
  const site = failingUpgrade({}, { 'site.copy': { ms: 9 * minute, copy: { location: '/c' } } });
  expect(copyEvents(site)).toEqual(['copy-late', 'copy-saved']);
});

test.each([
  ['undo snapshot', 2],
  ['verify', 1],
])('after a retry of "%s", the site has %i copies', (name, count) => {
  const site = failingUpgrade({}, { [name]: failed });
  site.say('retry', {});
  site.run(script());
  expect(new Set(site.record().safetyCopies.map(({ location }) => location)).size).toBe(count);
});

test('a site that has lost its workflow keeps its copy, and makes another before the restore', () => {
  const lost = play({ plan: planWith() });
  lost.start(script(), () => lost.state().current?.name === 'undo install');
  const site = play({ plan: planWith(), site: lost.record(), at: lost.now() });
  site.say('retry', {});
  site.run(script());
  expect(site.record()).toMatchObject({
    outcome: 'rolled-back',
    safetyCopies: [{ location: '/copy-2' }, { location: '/copy-3' }],
  });
});

test('the window has time for the copy, if one is possible', () => {
  const reserved = (policy) =>
    rollbackMs(play({ plan: planWith(policy), site: { took: { 'run backup': 7 * minute } } }).state());
  expect(reserved({}) - reserved({ rerunBackup: false })).toBe(7 * minute);
});

test.each([
  ['a staging site', undefined, true],
  ['a scratch copy', [], false],
])('whether the rehearsal at %s makes a copy', (_, scratch, makes) => {
  const site = play({ site: { wave: 0 }, terms: { scratch } });
  site.start();
  expect(site.names().includes('site.copy')).toBe(makes);
});
