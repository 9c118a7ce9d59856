import { aPolicy } from '@perennial/testkit/flow/a-ticket';
import { aCommand } from '@perennial/testkit/flow/command';
import { expect, test } from 'vitest';
import { hour, opening, play, someTerms } from './testing/play.ts';

const within = (ms: number, version: number) => {
  const level = { clocks: [aPolicy('response', ms)] };
  return { ...someTerms({ levels: { P1: level, P2: level, P3: level } }), version };
};
const later = opening + 2 * hour;
const change = { terms: within(6 * hour, 2), reason: 'calendar-changed', source: 'calendar/office' } as const;
const missed = { state: 'breached', dueAt: opening + hour };

test.each([true, false])('a calendar change keeps an earlier breach (timer fired: %s)', (hasFired) => {
  const game = play({ terms: within(hour, 1) }).until(hasFired ? later : opening);
  game.say('retarget', change, later);
  expect(game.until(later).clock('response')).toMatchObject(missed);
});

test('a move to a module with slower targets keeps an earlier breach', () => {
  const game = play({ terms: within(hour, 1) }).until(later);
  const { site, context } = game.record();
  game.say('triage', { class: 'data', place: { site, context, module: 'hr', terms: change.terms } }, later);
  expect(game.record().module).toBe('hr');
  expect(game.clock('response')).toMatchObject(missed);
});

test('a command from before the patch replays as it ran', () => {
  const game = play({ terms: within(hour, 1) }).until(later);
  game.dispatch(
    { type: 'command', envelope: aCommand('retarget', change, { receivedAt: later }), beforePatch: true },
    later,
  );
  expect(game.kinds()).toContain('breach-withdrawn');
});
