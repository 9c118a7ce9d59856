/** Site commands: their effects, and every refusal with the state that causes it. */

import type {
  SiteCommandBodies,
  SiteCommandName,
} from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { type SiteRefusal, siteRefusals } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import type { RenewalRefusal } from '@perennial/domain/delivery/upgrade/site/renewal/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { defaultDisplay } from '@perennial/domain/platform/flow/display/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import { expect, test } from 'vitest';
import { currentDetails } from './details.ts';
import { minute, play, type Script, type SiteDriver } from './testing/play.ts';

const key: Actor = { id: 'k-1', kind: 'key', role: 'engineer' };
const by = { id: 'lei', kind: 'person' } as const;
const bodies: SiteCommandBodies = {
  'skip': { reason: 'not theirs' },
  'retry': {},
  'keep': { reason: 'repaired' },
  'rollback': { reason: 'prices are wrong' },
  'accept': { finding: 'verify', reason: 'by hand' },
  'postpone': { startsAt: 0 },
  'extend-window': { until: 0, reason: 'agreed' },
};

const plan = aPlan({ version: 1, soakMs: 100 * minute });
const until = (name: string, script?: Script): SiteDriver => {
  const game = play({ plan });
  game.start(script, () => game.names().includes(name));
  return game;
};
const failing =
  (name: string): Script =>
  (action) =>
    action.name === name ? { verdict: 'failed' } : undefined;
const done = (): SiteDriver => {
  const game = play();
  game.start();
  return game;
};
const rolledBack = (): SiteDriver => {
  const game = play();
  game.start(failing('run schema'));
  return game;
};
const skipped = (): SiteDriver => {
  const game = until('pre-flight');
  game.say('skip', bodies.skip);
  return game;
};
const left = (): SiteDriver => {
  const game = play();
  game.start(failing('undo schema'), () => game.names().includes('run schema'));
  game.say('rollback', bodies.rollback);
  game.run(failing('undo schema'));
  game.say('skip', bodies.skip);
  return game;
};
const goingBack = (): SiteDriver => {
  const game = until('run schema');
  game.say('rollback', bodies.rollback);
  return game;
};
const held = (): SiteDriver => {
  const game = until('undo drain', () => ({ undoMayLose: true }));
  game.say('rollback', bodies.rollback);
  return game;
};

/** A rolled-back site whose upgrade now refuses a retry. */
const refusedBy = (refusal: RenewalRefusal) => (): SiteDriver =>
  play({ site: { state: 'rolled-back', outcome: 'rolled-back' }, renewal: { refusal } });

const cases: [SiteRefusal, () => SiteDriver, SiteCommandName, Actor?][] = [
  ['site.planned', () => play(), 'extend-window'],
  ['site.done', done, 'skip'],
  ['site.done', done, 'retry'],
  ['site.skipped', skipped, 'skip'],
  ['site.rolledBack', rolledBack, 'skip'],
  ['site.rolledBack', rolledBack, 'rollback'],
  ['site.rollingBack', goingBack, 'skip'],
  ['site.rollingBack', goingBack, 'rollback'],
  ['site.notHeld', goingBack, 'keep'],
  ['site.rollbackHeld', held, 'accept'],
  ['person.needed', held, 'keep', key],
  ['site.untouched', () => until('run backup'), 'rollback'],
  ['site.down', () => until('run schema'), 'skip'],
  ['site.soaking', () => until('undo drain'), 'skip'],
  ['site.over', left, 'skip'],
  ['site.over', done, 'extend-window'],
  ['site.rehearsal', () => play({ site: { wave: 0 } }), 'postpone'],
  ['site.postponed', () => play({ site: { state: 'waiting', postponedTo: 1 } }), 'extend-window'],
  [
    'step.mayHaveRun',
    () => play({ site: { state: 'failed', outcome: 'failed', begun: ['schema'] } }),
    'retry',
  ],
  ['blocker.none', () => until('run backup'), 'retry'],
  ['plan.unsigned', refusedBy('plan.unsigned'), 'retry'],
  ['plan.leftOut', refusedBy('plan.leftOut'), 'retry'],
  ['notice.running', refusedBy('notice.running'), 'retry'],
  ['finding.none', () => until('run backup'), 'accept'],
  ['window.past', () => until('run backup'), 'extend-window'],
  ['person.needed', () => until('run schema'), 'rollback', key],
  ['writers.notHeld', () => play(), 'release-writers'],
  ['writers.needed', () => play({ site: { writerHolds: [{ from: 1, writers: [] }] } }), 'release-writers'],
];

test.each(cases)('%s', (code, of, name, actor) => {
  const game = of();
  const before = JSON.stringify(game.state());
  expect(game.say(name, bodies[name], actor)).toBe(code);
  expect(JSON.stringify(game.state())).toBe(before);
});

test('every refusal has its case', () => {
  // Those of manual steps are in task.test.ts.
  const seen = new Set<string>([...cases.map(([code]) => code), 'task.closed', 'task.role', 'task.open']);
  expect(Object.keys(siteRefusals).filter((code) => !seen.has(code))).toEqual([]);
});

test('each attempt has its own order keys across rollback and retry', () => {
  let bad = true;
  const script: Script = ({ name }) => (bad && name === 'verify' ? { verdict: 'failed' } : undefined);
  const game = play();
  game.start((action, record) => (record.rollback ? undefined : script(action, record)));
  expect(game.record().outcome).toBe('rolled-back');
  bad = false;
  expect(game.say('retry', { note: 'the script is mended' })).toBeUndefined();
  game.run();
  expect(game.record()).toMatchObject({ outcome: 'done', attempt: 3, blockers: [] });
  expect(game.record().rollback).toBeUndefined();
  expect(game.record().rollbacks).toMatchObject([{ cause: 'gate', verdict: 'passed' }]);
  const orders = game.did.filter((d) => /^(run|undo)/.test(d.name)).map((d) => `${d.attempt} ${d.name}`);
  expect(new Set(orders).size).toBe(orders.length);
});

test('a backup that does not restore is made anew before it is tried again', () => {
  const game = play();
  game.start(failing('run restore-check'));
  expect(game.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'run restore-check' }] });
  game.say('retry', {});
  game.run();
  expect(game.names().slice(1, 5)).toEqual([
    'run backup',
    'run restore-check',
    'run backup',
    'run restore-check',
  ]);
  expect(game.record().outcome).toBe('done');
});

test('a site that was rolled back twice is upgraded on the third attempt', () => {
  let left = 2;
  const script: Script = (action, { rollback }) =>
    !rollback && left > 0 && action.name === 'verify' ? { verdict: 'failed' } : undefined;
  const game = play();
  game.start(script);
  for (; left > 0; game.run(script)) {
    expect(game.record().outcome).toBe('rolled-back');
    left -= 1;
    game.say('retry', {});
  }
  expect(game.record()).toMatchObject({ outcome: 'done', attempt: 5 });
});

test('a manual rollback of a live site drains users again and keeps their writes', () => {
  const game = done();
  expect(game.say('rollback', bodies.rollback)).toBeUndefined();
  const before = game.did.length;
  game.run();
  expect(game.names().slice(before)).toEqual([
    'run drain',
    'invariants',
    'site.copy',
    'undo schema',
    'undo install',
    'verify',
    'undo drain',
  ]);
  expect(game.record()).toMatchObject({
    outcome: 'rolled-back',
    rollback: { cause: 'person', by: { id: 'lei' }, verdict: 'passed', fromService: true },
  });
  const orders = game.did.filter((d) => /^(run|undo)/.test(d.name)).map((d) => `${d.attempt} ${d.name}`);
  expect(new Set(orders).size).toBe(orders.length);
});

test('a failed soak rolls back automatically only if no writes are lost', () => {
  const game = until('undo drain');
  game.run(failing('watch'), () => game.record().outcome !== undefined || game.record().state === 'blocked');
  expect(game.record().rollback).toMatchObject({ cause: 'gate', fromService: true });
  const { undo: _, ...schema } = plan.recipe.migrate[0] ?? { id: '', run: '', timeoutMs: 1 };
  const oneWay = play({ plan: { ...plan, recipe: { ...plan.recipe, migrate: [schema] } } });
  oneWay.start(failing('watch'));
  expect(oneWay.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'watch', waivable: true }] });
  expect(oneWay.say('accept', { finding: 'watch', reason: 'a slow report' })).toBeUndefined();
  oneWay.run(failing('watch'));
  expect(oneWay.record().outcome).toBe('done');
});

test('an abort skips unstarted sites, rolls back running ones and keeps the rest', () => {
  const abort = { name: 'abort', reason: 'recall', by } as const;
  const ends = ['run backup', 'run schema', 'undo drain'].map((name) => {
    const game = until(name);
    game.order(abort);
    game.run();
    return game.record().outcome;
  });
  expect(ends).toEqual(['skipped', 'rolled-back', 'done']);
});

test('starting the workflow without a wave order changes nothing', () => {
  const game = play();
  game.run();
  expect(game.record()).toMatchObject({ state: 'planned', seq: 1 });
  expect(game.say('skip', bodies.skip)).toBeUndefined();
  expect(game.record().outcome).toBe('skipped');
});

test('a site whose workflow was lost waits for a person, and goes back in time where users are off', () => {
  const lost = until('run schema').record();
  const game = play({ site: lost });
  expect(game.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'workflow' }] });
  game.run();
  expect(game.record().outcome).toBe('rolled-back');
});

test('a site requests a concurrency slot and misses its window without one', () => {
  const game = play({ asks: true });
  game.order({ name: 'begin' });
  game.run(undefined, () => game.status() === 'asking');
  expect(game.did).toEqual([]);
  game.order({ name: 'go' });
  game.run();
  expect(game.record().outcome).toBe('done');
});

test('a rollback waits for its window but needs no slot', () => {
  const game = play({ asks: true });
  game.order({ name: 'begin' });
  game.run(undefined, () => game.status() === 'asking');
  game.order({ name: 'go' });
  game.run();
  expect(game.record().outcome).toBe('done');
  game.say('rollback', bodies.rollback);
  game.run();
  expect(game.record()).toMatchObject({ outcome: 'rolled-back', rollback: { verdict: 'passed' } });
});

test('the details of a site show its window only while it runs, and its rollback afterwards', () => {
  const details = (game: ReturnType<typeof play>): string => currentDetails(game.state(), 0, defaultDisplay);
  expect(details(until('run schema'))).toMatch(/停机中：.*状态：升级中.*维护窗口/s);
  expect(details(rolledBack())).toMatch(/状态：已回退.*回退：已完成：步骤或检查未通过，原因见控制台\n/s);
  for (const game of [done(), rolledBack(), skipped()])
    expect(details(game)).not.toMatch(/维护窗口|截止|下一步|进行中/);
});

test('a step and its blocker keep the code of the finding', () => {
  const found = {
    evidence: 'Open: T-1.',
    evidenceCode: 'site.incidents',
    evidenceParams: { tickets: ['T-1'] },
  };
  const game = play();
  game.start(() => ({ results: [{ id: 'site.incidents', verdict: 'failed', tookMs: 0, ...found }] }));
  expect(game.record()).toMatchObject({
    steps: [found],
    blockers: [
      { reason: found.evidence, reasonCode: found.evidenceCode, reasonParams: found.evidenceParams },
    ],
  });
});

test('postponing a site that has rolled back sets the time of its next attempt', () => {
  const game = rolledBack();
  const startsAt = game.record().updatedAt + 3_000 * minute;
  expect(game.say('postpone', { startsAt })).toBeUndefined();
  expect(game.record().postponedTo).toBe(startsAt);
  game.run();
  expect(game.record().outcome).toBe('done');
  expect(game.record().stages[0].startedAt).toBeGreaterThanOrEqual(startsAt);
  expect(left().say('postpone', { startsAt })).toBe('site.over');
});

test('a skip differs from an abort by its request ID, which decides what the customer is mailed', () => {
  const requestIdOf = (game: SiteDriver) =>
    game.state().events.find(({ kind }) => kind === 'skipped').requestId;
  const aborted = until('pre-flight');
  aborted.order({ name: 'abort', by, reason: 'wrong release' });
  expect([skipped(), aborted].map(requestIdOf)).toEqual([expect.any(String), undefined]);
});
