import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkKinds } from '../../desk/ticket/rules.ts';
import { stepsAfter } from './follow-approval.ts';
import { applyStep, refusalOfStep, stepsFrom } from './machine.ts';
import { type ChangeCheck, type ChangeRecord, type ChangeStep, effectivenessAfterMs } from './rules.ts';
import { aChange, opened } from './testing/a-change.ts';

const executor = { id: 'wu.tao', name: 'Wu Tao' };
const checks = (result: 'pass' | 'fail' = 'pass'): ChangeCheck[] =>
  checkKinds.map((kind) => ({ kind, result }));

/** Plays steps as somebody who did not carry the change out. @throws Error naming the refusal */
const play = (record: ChangeRecord, ...steps: ChangeStep[]): ChangeRecord =>
  steps.reduce((now, step) => {
    const refusal = refusalOfStep(now, step, 'qiu');
    if (refusal) throw new Error(`${step.name}: ${refusal}`);
    return applyStep(now, step, 'qiu', now.updatedAt + 1);
  }, record);

const begun = play(
  aChange(),
  { name: 'ask', approval: 'C-1001.change.1' },
  { name: 'grant' },
  { name: 'execute', executor },
);

test('a change that is approved, carried out and verified closes, and is looked at again later', () => {
  const closed = play(begun, { name: 'verify', checks: checks() }, { name: 'close' });
  expect(closed).toMatchObject({
    state: 'closed',
    executor,
    executedAt: opened + 3,
    endedAt: opened + 5,
    rev: 6,
  });
  expect(closed.effectiveness).toEqual({ dueAt: opened + 5 + effectivenessAfterMs.normal });
  const assessed = play(closed, { name: 'assess', result: 'effective', note: 'none expired since' });
  expect(assessed.effectiveness).toMatchObject({
    result: 'effective',
    by: 'qiu',
    dueAt: closed.effectiveness?.dueAt,
  });
});

test('nothing is carried out before it is approved', () => {
  for (const state of ['open', 'approving', 'rejected', 'withdrawn'] as const)
    expect(refusalOfStep(aChange({ state }), { name: 'execute', executor }, 'wu.tao')).toBe('state');
});

test('a change closes once every kind of check has passed; of each kind the last counts', () => {
  const close: ChangeStep = { name: 'close' };
  const some = play(begun, { name: 'verify', checks: checks().slice(1) });
  expect(refusalOfStep(some, close, 'qiu')).toBe('checks.missing');
  const failed = play(some, { name: 'verify', checks: [{ kind: 'function', result: 'fail' }] });
  expect(refusalOfStep(failed, close, 'qiu')).toBe('checks.failed');
  const mended = play(failed, { name: 'verify', checks: [{ kind: 'function', result: 'pass' }] });
  expect(refusalOfStep(mended, close, 'qiu')).toBeUndefined();
});

test('whoever carried it out does not verify it, but for a standard change', () => {
  const verify: ChangeStep = { name: 'verify', checks: checks() };
  expect(refusalOfStep(begun, verify, executor.id)).toBe('person.executor');
  expect(refusalOfStep({ ...begun, risk: 'standard' }, verify, executor.id)).toBeUndefined();
});

test('a rollback says whether all is as it was, and ends the change', () => {
  const back = play(begun, { name: 'rollback', result: 'equal', reason: 'lists were empty' });
  expect(back).toMatchObject({ state: 'rolled-back', rollback: { result: 'equal', by: 'qiu' } });
  expect(stepsFrom(back.state)).toEqual([]);
});

const approval = (state: Parameters<typeof stepsAfter>[1]['state'], attempt = 1) => ({
  no: `C-1001.change.${attempt}`,
  state,
  executor,
  author: { id: 'li.wei', name: 'Li Wei' },
});
const follow = (record: ChangeRecord, ...of: Parameters<typeof approval>): ChangeRecord =>
  play(record, ...stepsAfter(record, approval(...of)));

test('a change is where its approval is, however many of its events were missed', () => {
  expect(follow(aChange(), 'pending').state).toBe('approving');
  expect(follow(aChange(), 'approved').state).toBe('approved');
  expect(follow(aChange(), 'executing')).toMatchObject({ state: 'executing', executor });
  expect(follow(follow(aChange(), 'approved'), 'pending').state).toBe('approving');
  expect(follow(follow(aChange(), 'approved'), 'expired').state).toBe('open');
});

test('a rejected change is asked for anew by another approval, and the old one says nothing more', () => {
  const rejected = follow(aChange(), 'rejected');
  expect(rejected.state).toBe('rejected');
  expect(stepsAfter(rejected, approval('pending'))).toEqual([]);
  const again = follow(rejected, 'pending', 2);
  expect(again).toMatchObject({ state: 'approving', approval: 'C-1001.change.2' });
  expect(stepsAfter(again, approval('rejected', 1))).toEqual([]);
});

test('following an approval twice is following it once, and never leaves the way of a change', async () => {
  const states = fc.array(
    fc.tuple(
      fc.constantFrom(
        'pending' as const,
        'approved' as const,
        'executing' as const,
        'rejected' as const,
        'expired' as const,
      ),
      fc.integer({ min: 1, max: 3 }),
    ),
    { maxLength: 8 },
  );
  await fc.assert(
    fc.property(states, (seen) => {
      let record = aChange();
      for (const one of seen) {
        record = follow(record, ...one);
        expect(stepsAfter(record, approval(...one))).toEqual([]);
      }
    }),
  );
});
