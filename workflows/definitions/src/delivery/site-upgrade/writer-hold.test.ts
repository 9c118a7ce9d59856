import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { minute, play } from './testing/play.ts';

const step = (id, hasUndo = true) => ({ id, hasUndo, timeoutMs: 5 * minute });
const mes = { state: 'held', kind: 'account', name: 'mes@%' };
const reason = { reason: 'the line is waiting' };
const noLoss = { since: 0, countedAt: 1, tables: [], unknown: [] };
const siteOf = (terms = {}) =>
  play({
    terms: {
      writerHoldMs: 5 * minute,
      compareMs: 5 * minute,
      soakMs: 0,
      drain: undefined,
      stop: step('stop'),
      snapshot: step('snapshot'),
      apply: [step('install', false)],
      migrate: [],
      ...terms,
    },
  });
const answering =
  (verdicts = {}) =>
  ({ name, does }, { rollback }) => ({
    ...(does === 'hold' && { writers: [mes] }),
    ...(!rollback && { verdict: verdicts[name] }),
  });
const count = (site, loss) =>
  site.dispatch({
    type: 'counted',
    result: { type: 'answered', key: `${site.state().epoch} loss`, answer: { loss } },
  });
const blocked = () => {
  const site = siteOf();
  site.start(answering({ compare: 'inconclusive' }), () => site.record().state === 'blocked');
  return site;
};

test('writers are held from before the first reading until the site is verified, and again in a late rollback', () => {
  const site = siteOf();
  site.start(answering());
  expect(site.names().slice(3).join()).toBe(
    'run stop,site.writers,invariants,run snapshot,run install,compare,undo stop,verify,release',
  );
  expect(site.record()).toMatchObject({
    outcome: 'done',
    writerHolds: [{ from: site.did[4].from, to: site.now(), writers: [mes] }],
  });
  expect(site.say('release-writers', reason)).toBe('writers.notHeld');
  site.say('rollback', { ...reason, now: true });
  count(site, noLoss);
  site.run(answering());
  expect(site.names().slice(12).join()).toBe(
    'run stop,site.writers,count-loss,site.copy,undo snapshot,site.writers restored,compare,undo stop,verify,release',
  );
  expect(site.record()).toMatchObject({ outcome: 'rolled-back', writerHolds: [{}, { to: site.now() }] });
});

test.each(['site.writers', 'run snapshot', 'run install', 'compare'])(
  'one hold lasts through the rollback after %s fails',
  (name) => {
    const site = siteOf();
    site.start(answering({ [name]: 'failed' }));
    expect(site.record()).toMatchObject({
      outcome: 'rolled-back',
      writerHolds: [{ to: expect.any(Number) }],
    });
  },
);

test('writers return with the users while a rollback waits for signatures', () => {
  const site = siteOf();
  site.start(answering({ verify: 'failed' }));
  expect(site.names()).not.toContain('release');
  count(site, { ...noLoss, unknown: ['unreadable'] });
  site.run();
  expect(site.names().at(-1)).toBe('release');
});

test('a person releases a blocked site, and a retry holds again', () => {
  const site = blocked();
  expect(site.say('release-writers', reason, { id: 'ci', kind: 'system' })).toBe('person.needed');
  site.say('release-writers', reason);
  site.release('passed');
  expect(site.record()).toMatchObject({ state: 'blocked', writerHolds: [{ releasedBy: 'lei' }] });
  site.say('retry', {});
  expect(site.record()).toMatchObject({ stage: 'verify', writerHolds: [{}, { from: site.now() }] });
  expect(site.say('release-writers', reason)).toBe('writers.needed');
  site.run(answering({ compare: 'failed' }));
  expect(site.record().heldRollback).toBeDefined();
});

test('a release at the site ends the period at its own time', () => {
  const site = blocked();
  const releasedAt = site.now();
  site.wait(minute);
  site.say('retry', {});
  site.run(({ does }) => (does === 'hold' ? { writers: [mes], releasedAt } : undefined));
  expect(site.record().writerHolds).toMatchObject([
    { to: releasedAt, releasedAtSite: true },
    { from: releasedAt + minute },
  ]);
});

test('a site that is handed over stays held until a person releases it', () => {
  const site = blocked();
  site.say('skip', reason);
  expect(site.state().release).toBeUndefined();
  site.say('release-writers', reason);
  site.run();
  expect(site.record()).toMatchObject({ outcome: 'failed', writerHolds: [{ releasedBy: 'lei' }] });
});

test('a failed release blocks the site with its users online, and undoes nothing', () => {
  const site = siteOf();
  site.start(answering(), () => site.state().release);
  site.release('failed');
  site.run();
  expect(site.record().blockers).toMatchObject([{ step: 'site.writersReleased' }]);
  expect(site.record().downSince).toBeUndefined();
  site.say('retry', {});
  site.run();
  expect(site.record().outcome).toBe('done');
});

test('neither a scratch copy nor a stored plan holds anybody', () => {
  const site = siteOf({ scratch: [step('copy')] });
  site.start(answering({ compare: 'failed' }));
  expect(site.record().writerHolds).toBeUndefined();
  expect(siteTermsOf(aPlan())).not.toHaveProperty('writerHoldMs');
});

test.each([
  ['site.copy', 21, []],
  ['undo snapshot', 12, [expect.stringContaining('released after this count')]],
])('writes after a release at a failed "%s" are part of the loss', (failing, now, unknown) => {
  const lossOf = (rows) => ({ ...noLoss, tables: [{ name: 'receipt', before: 0, now: rows }] });
  const site = siteOf();
  site.start(answering());
  site.say('rollback', { ...reason, now: true });
  count(site, lossOf(10));
  site.dispatch({
    type: 'approval',
    outcome: { no: site.record().heldRollback.approval, state: 'executing' },
  });
  site.run(({ name }) => ({ loss: lossOf(12), ...(name === failing && { verdict: 'failed' }) }));
  site.say('release-writers', reason);
  site.run(answering());
  site.say('retry', {});
  site.run(({ does }) => (does === 'count' ? { loss: lossOf(21) } : {}));
  expect(site.record()).toMatchObject({
    outcome: 'rolled-back',
    rollback: { loss: { tables: [{ now }], unknown } },
  });
});
