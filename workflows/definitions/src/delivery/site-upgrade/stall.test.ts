import type { Stall } from '@perennial/domain/delivery/upgrade/site/rules';
import { expect, test } from 'vitest';
import { play } from './testing/play.ts';

const other = { by: 'upgrade', what: 'U-7' } as const;
const refused = { by: 'site', what: 'connection refused' } as const;

/** A site that is running its first step. */
const begun = () => {
  const game = play();
  game.start(undefined, () => game.state().current !== undefined);
  const key = game.state().current?.key ?? '';
  const told = (heldUp?: Omit<Stall, 'since'>, of = key) => {
    // Simulates a completed flush.
    game.dispatch({ type: 'flushing' });
    game.dispatch({ type: 'flushed', seq: game.record().seq });
    game.dispatch({ type: 'held-up', key: of, ...(heldUp ? { heldUp } : {}) });
    return { heldUp: game.record().heldUp, isWritten: game.state().reflush };
  };
  return { ...game, told, key };
};

test('writes a stall when it starts, changes or ends, but not when repeated', () => {
  const { told, wait, now } = begun();
  const since = now();
  expect(told(other)).toEqual({ heldUp: { ...other, since }, isWritten: true });
  wait(1_000);
  expect(told(other)).toEqual({ heldUp: { ...other, since }, isWritten: false });
  expect(told(refused)).toEqual({ heldUp: { ...refused, since }, isWritten: true });
  expect(told()).toEqual({ heldUp: undefined, isWritten: true });
  expect(told()).toEqual({ heldUp: undefined, isWritten: false });
});

test('a stall ends with its step, and late reports are ignored', () => {
  const { told, run, did, record, key, state } = begun();
  told(other);
  run(undefined, () => did.length === 1);
  expect([record().heldUp, state().reflush]).toEqual([undefined, true]);
  expect(told(other, key)).toEqual({ heldUp: undefined, isWritten: false });
});

test.each([
  [refused, 'connection refused'],
  [other, /Upgrade U-7 is running at acme-shanghai and must end there first\./],
])('once its time is over, what held it up is what people read', (heldUp, reason) => {
  const { told, key, dispatch, record } = begun();
  told(heldUp);
  dispatch({ type: 'failed', key, reason: 'Not enough time to schedule next retry' });
  expect(record().blockers).toMatchObject([{ reason: expect.stringMatching(reason) }]);
});
