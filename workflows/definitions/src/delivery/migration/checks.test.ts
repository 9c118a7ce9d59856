import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { termsOf } from '@perennial/domain/delivery/migration/run/terms/rules';
import { aBarePlan } from '@perennial/domain/delivery/migration/testing/a-bare-plan';
import { expect, test } from 'vitest';
import type { StepResult } from './activities.ts';
import { aPlan, hash, passed, play, type Script } from './testing/play.ts';

type Game = ReturnType<typeof play>;

const failed = (...tables: (string | undefined)[]): StepResult => ({
  verdict: 'failed',
  findings: tables.map((table) => ({
    id: 'x',
    verdict: 'failed',
    evidence: 'wrong',
    ...(table && { table }),
  })),
});
const failing =
  (name: string, phase: string, answer = failed(undefined)): Script =>
  ({ step }, record) =>
    step === name && record.phase === phase ? answer : undefined;

const corrected = 'b'.repeat(64);
const correct = (game: Game, smoke = true, of = hash) =>
  game.say('edit-plan', {
    planHash: corrected,
    planVersion: 2,
    terms: game.record().terms,
    reason: 'typo',
    corrects: { planHash: of, smoke },
  });
/** The steps that run from now on until the run waits. */
const stepsAfter = (game: Game): string[] => {
  const from = game.asked.length;
  game.settle();
  return game.asked.slice(from);
};
const gates = (game: Game): string[] =>
  game.record().approvals.map(({ gate, state, planHash }) => `${gate} ${state} ${planHash[0]}`);

test('no go is requested while the comparison fails; rounds go on, and one retry compares again after a round', () => {
  const game = play().through('go-no-go', failing('compareAll', 'delta', failed('items', 'lots')));
  expect(game.record()).toMatchObject({ phase: 'delta', state: 'blocked' });
  expect(gates(game)).toEqual(['load executing a']);
  game.wait(60_000);
  expect(game.due().map(({ step }) => step)).toEqual(['applyDelta']);
  expect(game.say('retry', {})).toBeUndefined();
  expect(stepsAfter(game).slice(0, 2)).toEqual(['applyDelta', 'compareAll']);
  expect(gates(game).at(-1)).toBe('go-no-go pending a');
});

test('a difference that is accepted by signature lets the go be requested', () => {
  const game = play().through('go-no-go', failing('compareAll', 'delta', failed('items')));
  game.say('accept-risk', { table: 'items', finding: 'x', approval: 'A-1' });
  game.dispatch({ type: 'risk', id: game.state().risks[0]?.id ?? '', verdict: { by: 'qiu' } });
  expect(gates(game).at(-1)).toBe('go-no-go pending a');
});

test('a rehearsal reports a table, the invariants and the smoke checks at once', () => {
  const game = play().through('approval', ({ step, table }) =>
    table === 'items' || step === 'verifyInvariants' || step === 'checkLoad' ? failed(undefined) : undefined,
  );
  expect(game.blockers().map(({ step }) => step)).toEqual(['verifyTable', 'verifyInvariants', 'checkLoad']);
  expect(gates(game)).toEqual([]);
});

test('a correction during the rehearsal repeats only the failed check', () => {
  const game = play().through('approval', failing('checkLoad', 'rehearsal'));
  expect(game.blockers()).toMatchObject([{ step: 'checkLoad', waivable: false }]);
  expect(correct(game)).toBeUndefined();
  expect(stepsAfter(game)).toEqual(['checkLoad', 'endRehearsal']);
  expect(gates(game)).toEqual(['load pending b']);
});

test.each([
  ['a threshold is signed again at once', false, false],
  ['a smoke check is rehearsed again', true, true],
])('corrected after the rehearsal, %s', (_, smoke, rehearses) => {
  const game = play().through('approval');
  correct(game, smoke);
  expect(stepsAfter(game).includes('checkLoad')).toBe(rehearses);
  expect(gates(game)).toEqual(['load withdrawn a', 'load pending b']);
});

test.each(['go-no-go', 'hypercare'] as const)(
  'a correction on the way to %s needs a new go and no new load',
  (until) => {
    const game = play().through(until, failing('smoke', 'smoke'));
    expect(game.record().phase).toBe('go-no-go');
    expect(correct(game, true, 'c'.repeat(64))).toBe('phase.loaded');
    expect(correct(game)).toBeUndefined();
    expect(stepsAfter(game).filter((step) => step !== 'applyDelta')).toEqual(['compareAll', 'checkLoad']);
    expect(gates(game).at(-1)).toBe('go-no-go pending b');
    expect(game.say('cutover', { checklist: ['backup'] })).toBe('approval.missing');
    game.through('end');
    expect(game.record()).toMatchObject({
      outcome: 'closed',
      copiedBy: hash,
      tables: [{ attempt: 1 }, { attempt: 1 }],
    });
  },
);

const loadOnly: Plan = aBarePlan({ loadOnly: true, approvals: { load: 'change' }, rehearsals: { count: 0 } });

test('a load-only run closes after its comparison, without a go or a freeze', () => {
  const game = play(loadOnly).through('go-no-go', failing('compareAll', 'verify'));
  expect(game.record().state).toBe('blocked');
  expect(correct(game)).toBe('phase.loaded');
  game.say('retry', {});
  game.settle();
  expect(game.record().outcome).toBe('closed');
  expect(game.asked).toEqual([
    'probe',
    'profile',
    'startDelta',
    'verifyTable items',
    'verifyTable lots',
    'verifyInvariants',
    'compareAll',
    'compareAll',
    'setSequences',
    'stopDelta',
  ]);
  expect(gates(game)).toEqual(['load executing a']);
});

test('an aborted load-only run takes its load back', () => {
  const game = play(loadOnly).through('go-no-go', failing('compareAll', 'verify'));
  game.say('abort', { reason: 'wrong file' });
  expect(stepsAfter(game)).toEqual(['stopDelta', 'discardLoad']);
  expect(game.record().outcome).toBe('aborted');
});

test('a stalled table is a blocker while the rounds go on, until a round no longer lists it', () => {
  const game = play().through('hypercare');
  game.wait(60_000);
  game.settle(() => ({ ...passed, counts: { caughtUp: 1 }, stalled: failed('lots').findings }));
  expect(game.record()).toMatchObject({ state: 'blocked', blockers: [{ table: 'lots', waivable: false }] });
  game.wait(600_000);
  expect(stepsAfter(game)).toContain('applyReverse');
  expect(game.record()).toMatchObject({ state: 'running', blockers: [] });
});

test('the replication slot is measured during a pause, with one warning and one notice of its loss', () => {
  const game = play().through('go-no-go', ({ step }) =>
    step === 'startDelta' ? { ...passed, counts: { slot: 1 } } : undefined,
  );
  game.say('pause', { reason: 'weekend' });
  for (const [retainedBytes, lost] of [
    [10, 0],
    [50, 0],
    [60, 0],
    [0, 1],
    [0, 1],
  ] as const)
    game.dispatch({ type: 'slot', counts: { retainedBytes, limitBytes: 100, lost } });
  expect(game.kinds().filter((kind) => kind.startsWith('slot'))).toEqual(['slot-growing', 'slot-lost']);
  game.dispatch({ type: 'flushing' });
  expect(game.next()).toMatchObject({ label: 'check replication slot', at: game.now() + 60_000 });
});

test('a run of an earlier release that is not upgraded runs none of the new checks', () => {
  const { fullChecks: _, ...terms } = termsOf(aPlan());
  const game = play();
  game.say('edit-plan', { planHash: corrected, planVersion: 2, terms, reason: 'as released' });
  expect(game.through('end').record().outcome).toBe('closed');
  expect(game.asked.filter((step) => step === 'compareAll' || step === 'checkLoad')).toEqual([]);
});

test('an abort whose source is gone ends once a person skips that step', () => {
  const game = play().through('go-no-go');
  expect(game.say('abort', { reason: 'wrong source' })).toBeUndefined();
  expect(game.say('abort', { reason: 'too early', skipBlocked: true })).toBe('state.aborting');
  game.settle(({ step }) => (step === 'stopDelta' ? failed(undefined) : passed));
  expect(game.say('abort', { reason: 'pressed twice' })).toBe('state.aborting');
  expect(game.say('abort', { reason: 'it was dropped', skipBlocked: true })).toBeUndefined();
  game.settle(() => ({ ...passed, counts: { savedRows: 3 } }));
  expect(game.record()).toMatchObject({
    outcome: 'aborted',
    abort: { reason: 'wrong source', skipped: ['stopDelta'], savedRows: 3 },
  });
});
