import { aPolicy } from '@perennial/testkit/flow/a-ticket';
import { aPlan, aRecord, customer } from '@perennial/testkit/flow/command';
import { expect, test } from 'vitest';
import { day, hour, opening, play, someTerms } from './testing/play.ts';

const clocks = [aPolicy('next-response', 10_000)];
const terms = someTerms({ levels: { P1: { clocks }, P2: { clocks }, P3: { clocks } } });
const asCustomer = { actor: customer };

const inProgress = () => {
  const game = play({ terms });
  game.say('respond', aPlan, opening);
  game.say('start', {}, opening);
  return game;
};
const resolve = (game: ReturnType<typeof play>, at: number, fix: object = { changeRecord: aRecord }) => {
  game.say('propose-fix', { summary: 'replayed', ...fix }, at);
  const checks = (['function', 'data', 'regression'] as const).map((kind) => ({
    kind,
    result: 'pass' as const,
  }));
  game.say('verify', { checks }, at);
  return game;
};
const thanked = () => {
  const game = resolve(inProgress(), opening);
  game.say('messages', { text: 'Thanks' }, opening + day, asCustomer);
  return game;
};

test('a message on a resolved ticket starts no clock, keeps it open while unread, and offers reopen', () => {
  const game = thanked().until(opening + 60 * day);
  expect(game.clock('next-response')).toBeUndefined();
  expect(game.record()).toMatchObject({ state: 'resolved', unreadSince: opening + day });
  expect(game.record().next).toEqual(expect.arrayContaining(['mark-read', 'reopen']));
});

test.each([
  ['mark-read', {}],
  ['updates', { text: 'You are welcome', visibility: 'public' }],
] as const)('after %s the ticket closes when the four days that were left have passed', (name, body) => {
  const game = thanked();
  game.say('messages', { text: 'Really' }, opening + 2 * day, asCustomer);
  game.say(name, body, opening + 30 * day);
  expect(game.say('mark-read', {}, opening + 30 * day)?.code).toBe('ticket.illegalTransition');
  expect(game.until(opening + 40 * day).record().milestones.closedAt).toBe(opening + 34 * day);
});

test('an internal note does not mark the message as read', () => {
  const game = thanked();
  game.say('updates', { text: 'to do', visibility: 'internal' }, opening + 2 * day);
  expect(game.record().unreadSince).toBe(opening + day);
});

test('after a reopening the next solution gets the whole period again', () => {
  const game = thanked();
  game.say('mark-read', {}, opening + 2 * day);
  game.say('messages', { text: 'Still broken' }, opening + 3 * day, asCustomer);
  game.say('reopen', { reason: 'still broken' }, opening + 4 * day);
  resolve(game, opening + 5 * day).until(opening + 20 * day);
  expect(game.record().milestones.closedAt).toBe(opening + 10 * day);
});

test('a recorded phone call ends a hold on the customer and starts the reply clock', () => {
  const game = inProgress();
  game.say('hold', { on: 'customer', reason: 'lot number' }, opening);
  game.say('record-customer-message', { text: 'lot 42', channel: 'phone' }, opening + hour);
  expect(game.record().state).toBe('in-progress');
  expect(game.clock('next-response')?.dueAt).toBe(opening + hour + 10_000);
});

test('the customer accepts without a change record, once; the ticket closes only with the record', () => {
  const game = resolve(inProgress(), opening, {});
  expect(game.record().next).toContain('accept');
  expect(game.say('accept', { rating: 5 }, opening + hour, asCustomer)).toBeUndefined();
  expect(game.say('accept', {}, opening + hour, asCustomer)?.details.allowed).not.toContain('accept');
  expect(game.until(opening + 30 * day).record().state).toBe('resolved');
  expect(game.kinds().slice(-2)).toEqual(['accepted', 'record-missing']);
  expect(game.say('close', {}, opening + 30 * day)?.code).toBe('ticket.missing');
  game.say('close', { changeRecord: aRecord }, opening + 30 * day);
  expect(game.record()).toMatchObject({
    state: 'closed',
    rating: 5,
    milestones: { acceptedAt: opening + hour },
  });
});
