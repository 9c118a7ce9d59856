/** Rollback: the order of its steps, and that users are switched back only when nothing would be lost. */
import { rollbackSteps } from '@perennial/domain/delivery/migration/run/rules';
import { expect, test } from 'vitest';
import type { StepResult } from './activities.ts';
import type { StepName } from './keys.ts';
import { play, type Script } from './testing/play.ts';

const steps: StepName[] = [
  'applyReverse',
  'checkReverse',
  'freezeTarget',
  'applyReverse',
  'verifyReverse',
  'unflip',
  'unfreeze',
  'stopReverse',
  'stopDelta',
];
const called = () => {
  const game = play().through('hypercare');
  game.asked.length = 0;
  expect(game.say('rollback', { reason: 'prices are wrong', causedBy: 'customer' })).toBeUndefined();
  expect(game.record().rollback?.causedBy).toBe('customer');
  return game;
};
const failsAt =
  (index: number, how: StepResult | Error): Script =>
  (_, { rollback }) =>
    rollback?.off === undefined && rollback?.done.length === index ? how : undefined;

test('what was written goes first; the old system is in service once both are found to be the same', () => {
  const game = called();
  game.settle();
  expect(game.asked).toEqual(steps);
  expect(game.record()).toMatchObject({
    outcome: 'rolled-back',
    rollback: { late: false, done: rollbackSteps, downtimeMs: expect.any(Number) },
  });
});

const bad: [string, StepResult | Error][] = [
  ['failed', { verdict: 'failed', findings: [{ id: 'f1', verdict: 'failed', evidence: '3 rows differ' }] }],
  ['inconclusive', { verdict: 'inconclusive', findings: [] }],
  ['an error', new Error('connection refused')],
];
const before = steps
  .slice(0, 5)
  .flatMap((step, i) => bad.map(([how, said]) => [step, how, i, said] as const));

test.each(before)('%s before anybody is sent back: %s calls it off by itself', (_, __, index, said) => {
  const game = called();
  game.settle(failsAt(index, said));
  expect(game.record()).toMatchObject({ phase: 'hypercare', state: 'blocked' });
  expect(game.record().rollback).toBeUndefined();
  expect(game.asked).not.toContain('unflip');
  expect(game.asked.includes('unfreezeTarget')).toBe(index >= 2);
  expect(game.blockers().map((b) => b.step)).toContain('rollback');
  expect(game.kinds()).toContain('rollback-called-off');
  // Capture continues, and the rollback can be requested again.
  expect(game.next()?.kind).toBe('show');
  game.wait(300_000);
  expect(game.due().map((w) => w.step)).toEqual(['applyReverse']);
  expect(game.say('rollback', { reason: 'once more' })).toBeUndefined();
  expect(game.blockers()).toEqual([]);
  game.settle();
  expect(game.record().outcome).toBe('rolled-back');
});

test.each(steps.slice(5).map((step, i) => [step, i + 5] as const))(
  '%s fails, on the way back: it waits for somebody, and goes on from there',
  (step, index) => {
    const game = called();
    game.settle(failsAt(index, new Error('no rights')));
    expect(game.record()).toMatchObject({ state: 'blocked', blockers: [{ step, waivable: false }] });
    game.say('retry', {});
    game.settle();
    expect(game.record().outcome).toBe('rolled-back');
    expect(game.asked.filter((one) => one === 'verifyReverse')).toHaveLength(1);
  },
);

test('a freeze that expired before the switch back cancels the rollback, and the next one compares again', () => {
  const game = called();
  game.settle(failsAt(5, { verdict: 'failed', findings: [], freezeExpired: true }));
  expect(game.asked.slice(5, 7)).toEqual(['unflip', 'unfreezeTarget']);
  expect(game.record()).toMatchObject({ phase: 'hypercare', blockers: [{ step: 'rollback' }] });
  game.say('rollback', { reason: 'once more' });
  game.settle();
  expect(game.record().outcome).toBe('rolled-back');
  expect(game.asked.filter((one) => one === 'verifyReverse')).toHaveLength(2);
});

test('the freeze of a rollback reaches its deadline while a step hangs: the new system is given back', () => {
  const game = called();
  while (game.record().rollback?.frozenAt === undefined) for (const work of game.due()) game.answer(work);
  const [hanging] = game.due();
  if (!hanging) throw new Error('nothing hangs');
  game.wait(3_600_000);
  expect(game.due().map((w) => w.step)).toEqual(['unfreezeTarget']);
  expect(game.record().state).toBe('running');
  game.answer(hanging);
  expect(game.record().rollback?.off?.reason).toContain('deadline');
  game.settle();
  expect(game.record()).toMatchObject({ phase: 'hypercare', blockers: [{ step: 'rollback' }] });
});

test('an accepted table may take more writes, and users are not stopped before the acceptance', () => {
  const staying = (rows: number, table = 'items'): Script => {
    const finding = {
      id: 'L0.back.held',
      table,
      verdict: 'failed',
      evidence: `${rows} rows`,
    } as const;
    return ({ step }) => (step === 'checkReverse' ? { verdict: 'failed', findings: [finding] } : undefined);
  };
  const game = called();
  game.settle(staying(3));
  expect(game.blockers()).toMatchObject([
    { step: 'rollback' },
    { step: 'checkReverse', table: 'items', finding: 'L0.back.held', waivable: true },
  ]);
  game.say('accept-risk', { table: 'items', finding: 'L0.back.held', approval: 'signed' });
  for (const { id } of game.state().risks) game.dispatch({ type: 'risk', id, verdict: { by: 'qiu' } });
  expect(game.kinds()).not.toContain('rollback-begun');
  game.say('rollback', { reason: 'again' });
  game.settle(staying(4, 'other'));
  expect(game.record().rollback).toBeUndefined();
  game.say('rollback', { reason: 'again' });
  game.settle(staying(4));
  expect(game.record().outcome).toBe('rolled-back');
});

test('an old system that is gone for good: somebody signs that there is no way back, and hypercare can end', () => {
  const game = play().through('hypercare');
  game.say('finish-hypercare', {});
  game.settle(({ step }) => (step === 'closeReverse' ? new Error('no such host') : undefined));
  expect(game.blockers()).toMatchObject([{ step: 'closeReverse', finding: 'way-back', waivable: true }]);
  game.say('accept-risk', { finding: 'way-back', approval: 'signed' });
  for (const { id } of game.state().risks) game.dispatch({ type: 'risk', id, verdict: { by: 'qiu' } });
  game.settle();
  expect(game.record()).toMatchObject({ outcome: 'closed', reverse: { closedAt: expect.any(Number) } });
});

test('what users wrote between a flip and a smoke test that failed is told to have gone back', () => {
  const game = play().through('hypercare', ({ step }) =>
    step === 'smoke' ? new Error('login fails') : undefined,
  );
  const told = game.state().events.find(({ kind }) => kind === 'writes-returned');
  expect(told?.data).toEqual({ carried: 2, held: 0, listed: 0 });
});
