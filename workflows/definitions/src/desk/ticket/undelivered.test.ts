import { aPolicy } from '@perennial/testkit/flow/a-ticket';
import { aPlan, customer } from '@perennial/testkit/flow/command';
import { expect, test } from 'vitest';
import { day, hour, opening, play, someTerms } from './testing/play.ts';

const clocks = [aPolicy('response', 4 * hour)];
const terms = someTerms({ levels: { P1: { clocks }, P2: { clocks }, P3: { clocks } } });
const sentAt = opening + hour;
const fail = (game, at, missed = {}) =>
  game.say(
    'delivery-failed',
    { recipient: 'a@b', error: '550', missed: { delivery: 'd1', at: sentAt, isOwed: true, ...missed } },
    at,
  );
const settle = (game, at, isResent = true, deliveries = ['d1']) =>
  game.say('delivery-settled', { recipient: 'a@c', deliveries, isResent }, at);

const answered = () => {
  const game = play({ terms, type: 'question' });
  game.say('answer', { text: 'Press F5.' }, sentAt);
  return game;
};
const waiting = () => {
  const game = play({ terms });
  game.say('respond', aPlan, sentAt);
  game.say('hold', { on: 'customer', reason: 'Which lot?' }, sentAt);
  return game;
};

test('an answer that nobody got neither meets the response time nor closes the ticket', () => {
  const game = answered();
  fail(game, sentAt + 1);
  expect(game.clock('response').state).toBe('running');
  game.until(opening + 60 * day);
  expect([game.record().state, game.clock('response').state]).toEqual(['resolved', 'breached']);
});

test('after it is sent again, the response counts from then and the customer has the whole period', () => {
  const game = answered();
  fail(game, sentAt + 1);
  settle(game, sentAt + 2 * hour);
  expect(game.clock('response')).toMatchObject({ state: 'met', stoppedAt: sentAt + 2 * hour });
  expect(game.until(sentAt + 2 * hour + 5 * day - 1).record().state).toBe('resolved');
  expect(game.until(sentAt + 2 * hour + 5 * day).record().state).toBe('closed');
});

test.each([
  [true, 'waiting'],
  [false, 'responded'],
])(
  'a question that nobody got ends the hold, which only sending it again (%s) restores',
  (isResent, state) => {
    const game = waiting();
    fail(game, sentAt + 1);
    expect(game.record().state).toBe('responded');
    settle(game, sentAt + 2, isResent);
    expect(game.record().state).toBe(state);
  },
);

test('a lost copy leaves the hold and the clock, and each address must be dealt with', () => {
  const game = waiting();
  for (const delivery of ['d1', 'd2']) fail(game, sentAt + 1, { delivery, isOwed: false });
  settle(game, sentAt + 2);
  expect(game.record()).toMatchObject({ state: 'waiting', undelivered: { deliveries: ['d2'] } });
  expect(game.clock('response').state).toBe('met');
});

test('a customer who accepts has heard the answer', () => {
  const game = answered();
  fail(game, sentAt + 1);
  game.say('accept', {}, sentAt + hour, { actor: customer });
  fail(game, sentAt + 2 * hour, { delivery: 'd2' });
  expect([game.record().state, game.record().undelivered, game.clock('response').state]).toEqual([
    'closed',
    undefined,
    'met',
  ]);
});

test('an older ticket keeps the values of format 11, and what it has learned since', () => {
  const game = answered();
  game.dispatch(
    { type: 'completed', values: { attachmentNames: { a: 'a.png' }, lastWriter: 'customer' } },
    sentAt,
  );
  expect(game.record()).toMatchObject({ attachmentNames: { a: 'a.png' }, lastWriter: 'staff' });
  expect(game.state().reflush).toBe(true);
});
