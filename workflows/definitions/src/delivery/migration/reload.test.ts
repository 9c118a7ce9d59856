import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { signOffCaveat } from '@perennial/domain/delivery/migration/run/sign-off';
import { aBarePlan } from '@perennial/domain/delivery/migration/testing/a-bare-plan';
import { expect, test } from 'vitest';
import { nextCommands } from './next.ts';
import { resumeMigration } from './resume-state.ts';
import { aPlan, hash, lead, play, type Script } from './testing/play.ts';

const staging = { connection: 'built-in' } as const;
const delivered: Plan = aBarePlan({
  version: 3,
  loadOnly: true,
  approvals: { load: 'change' },
  target: { kind: 'mysql', connection: 'env:NEW' },
  staging,
});
const failing =
  (name: string, id = ''): Script =>
  ({ step }) =>
    step === name
      ? { verdict: 'failed', findings: [{ id, verdict: 'failed', evidence: 'wrong' }] }
      : undefined;
const loaded = (script?: Script) => play(delivered).through('go-no-go', script);
const stepsOf = (game: ReturnType<typeof play>, script?: Script): string[] => {
  const before = game.asked.length;
  game.settle(script);
  return game.asked.slice(before);
};

test('a load closes only after the customer has signed and the files are still the same', () => {
  const game = loaded();
  expect(game.asked.slice(-3)).toEqual(['stopDelta', 'deliver', 'reconcile']);
  expect(game.record().approvals.at(-1)).toMatchObject({
    gate: 'reconciliation',
    policy: 'customer',
    state: 'pending',
  });
  game.approve('reconciliation');
  expect(stepsOf(game, failing('checkFiles'))).toEqual(['checkFiles']);
  expect(game.blockers()).toMatchObject([{ waivable: false }]);
  game.say('retry', {});
  expect(stepsOf(game)).toEqual(['checkFiles', 'checkTarget', 'clearStaging']);
  expect(game.record().outcome).toBe('closed');
  expect(nextCommands(game.record(), lead)).toEqual(['reload']);
});

test('a cutover into MySQL delivers before the comparison, and goes on following the source while that fails', () => {
  const game = play(aPlan({ target: delivered.target, staging })).through('go-no-go', failing('deliver'));
  expect([game.record().phase, game.blockers()]).toMatchObject([
    'delta',
    [{ step: 'deliver', waivable: false }],
  ]);
  expect(game.asked.slice(-4)).toEqual(['deliver', 'compareAll', 'checkLoad', 'applyDelta']);
  game.say('retry', {});
  expect(stepsOf(game).slice(0, 2)).toEqual(['applyDelta', 'deliver']);
  expect(game.record().phase).toBe('go-no-go');
});

test.each(['retry', 'accept-risk'] as const)(
  'a target that changed before the signature blocks until %s',
  (name) => {
    const finding = 'L2.signed-rows.debt';
    const game = loaded();
    game.approve('reconciliation');
    expect(signOffCaveat(game.record())).toBe('unchecked');
    game.settle(failing('checkTarget', finding));
    expect([game.record().state, signOffCaveat(game.record())]).toEqual(['blocked', 'changed']);
    game.say(name, { finding, approval: 'A-1' });
    for (const { id } of game.state().risks) game.dispatch({ type: 'risk', id, verdict: { by: 'qiu' } });
    expect(stepsOf(game)).toEqual(name === 'retry' ? ['checkTarget', 'clearStaging'] : ['clearStaging']);
    expect(game.record().outcome).toBe('closed');
    expect(signOffCaveat(game.record())).toBe(name === 'retry' ? undefined : 'accepted');
  },
);

test('an abort records that MySQL has the saved rows', () => {
  const game = loaded();
  game.say('abort', { reason: 'wrong file' });
  game.settle(() => ({ verdict: 'passed', findings: [], counts: { savedRows: 3 } }));
  expect(game.record().abort).toMatchObject({ savedRows: 3, savedInMysql: true });
});

test('a rejected reconciliation blocks, and a retry measures before it asks again', () => {
  const game = loaded();
  game.outcome('M-1.reconciliation.1', 'rejected');
  expect(game.blockers()[0]?.reason).toMatch(/Reload.*retry.*abort/);
  game.say('retry', {});
  expect(game.record().approvals).toHaveLength(2);
  expect(stepsOf(game)).toEqual(['reconcile']);
  expect(game.record().approvals.at(-1)?.no).toBe('M-1.reconciliation.2');
});

test('the customer is asked only once the findings of the reconciliation are accepted', () => {
  const game = loaded(failing('reconcile', 'total'));
  expect(game.record().approvals).toHaveLength(1);
  game.say('accept-risk', { finding: 'total', approval: 'A-1' });
  game.dispatch({ type: 'risk', id: game.state().risks[0]?.id ?? '', verdict: { by: 'qiu' } });
  expect(game.record().approvals).toHaveLength(2);
});

test.each([
  ['abort', ['stopDelta', 'discardLoad', 'clearStaging']],
  ['reload', ['stopDelta', 'clearStaging']],
] as const)('%s ends a loaded run with %j', (name, steps) => {
  const game = loaded();
  game.say(name, { reason: 'wrong file' });
  expect(stepsOf(game)).toEqual(steps);
  expect(game.record()).toMatchObject({ outcome: 'aborted', approvals: [{}, { state: 'withdrawn' }] });
});

test.each([
  ['finish-hypercare', 'closed', []],
  ['rollback', 'rolled-back', ['reload']],
] as const)('a run in service is not reloaded, and clears its staging after %s', (name, outcome, next) => {
  const game = play(aPlan({ version: 3, staging })).through('hypercare');
  expect(game.say('reload', { reason: 'late' })).toBe('phase.flipped');
  game.say(name, { reason: 'done' });
  expect(stepsOf(game).at(-1)).toBe('clearStaging');
  expect(game.record()).toMatchObject({ outcome, approvals: [{ gate: 'load' }, { gate: 'go-no-go' }] });
  expect(nextCommands(game.record(), lead)).toEqual(next);
});

test('before the load, a reload rehearses the same plan again and voids its approval', () => {
  const game = play().through('approval');
  const body = { reason: 'source corrected', restart: { planHash: hash, terms: game.record().terms } };
  game.say('reload', body);
  expect(stepsOf(game).slice(0, 3)).toEqual(['probe', 'profile', 'prepareRehearsal']);
  expect(game.record()).toMatchObject({
    reloads: 1,
    approvals: [{ state: 'withdrawn' }, { state: 'pending' }],
  });
  expect(game.through('go-no-go').say('reload', body)).toBe('phase.loaded');
});

test('the customer is asked to sign a trial load only on request', () => {
  const game = play({ ...delivered, notInService: true }).through('go-no-go');
  expect(game.record().approvals.map(({ gate }) => gate)).toEqual(['load']);
  expect(nextCommands(game.record(), lead)).toContain('request-sign-off');
  game.say('request-sign-off', {});
  expect(stepsOf(game, failing('checkFiles'))).toEqual(['checkFiles']);
  expect(game.record().approvals, 'no sign-off is requested while a check fails').toHaveLength(1);
  game.say('retry', {});
  expect(stepsOf(game)).toEqual(['checkFiles', 'checkTarget']);
  expect(game.record().approvals.at(-1)).toMatchObject({ gate: 'reconciliation', state: 'pending' });
  expect(game.say('request-sign-off', {})).toBe('phase.noSignOffDue');
});

test('after a restore, a pending sign-off is withdrawn until the delivered rows have been checked', () => {
  const record = loaded().record();
  const approvals = record.approvals.map(({ no, state }) => ({ no, state }));
  const resumed = resumeMigration(record, approvals, Date.now());
  expect(resumed.record.approvals.at(-1)).toMatchObject({ gate: 'reconciliation', state: 'withdrawn' });
  expect(resumed.isSignOffAsked).toBe(true);
});
