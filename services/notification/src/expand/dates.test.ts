/** Each date in a notification is the due time of the clock that it names, as it was when the event happened. */

import { ticketLetter } from '@perennial/compose/ticket-letter';
import { day, hour, opening, play, someTerms } from '@perennial/definitions/desk/ticket/testing/play';
import { formatDeadline, formatInstant } from '@perennial/messages/format/time';
import { label } from '@perennial/messages/labels';
import { locales } from '@perennial/messages/translate';
import { aPolicy, aTicket } from '@perennial/testkit/flow/a-ticket';
import { aPlan } from '@perennial/testkit/flow/command';
import { describe, expect, test } from 'vitest';

const level = (resolutionMs: number, responseMs: number) => ({
  // The first clock is not the first that is due.
  clocks: [
    aPolicy('resolution', resolutionMs, { warnAtPct: [] }),
    aPolicy('response', responseMs, { warnAtPct: [50] }),
  ],
  updateEveryMs: 4 * hour,
});
const terms = someTerms({
  levels: { P1: level(2 * hour, hour), P2: level(8 * hour, 4 * hour), P3: level(day, day) },
});

const game = play({ level: 'P1', terms });
game.say('triage', { class: 'data' }, opening);
game.until(opening + 3 * hour);
game.say('priority', { level: 'P2', reason: 'one site only' }, opening + 3 * hour);
game.say('respond', { ...aPlan, nextSteps: [] }, opening + 3 * hour);
game.say('hold', { on: 'customer', reason: 'lot number' }, opening + 3 * hour);
game.say('resume', {}, opening + 5 * hour);
game.until(opening + 11 * hour);
game.say('priority', { level: 'P3', reason: 'cosmetic' }, opening + 11 * hour);
game.flush();

const datesIn = (text: string): string[] =>
  text.match(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d \(UTC.{6}\)|\d+月\d+日 \d\d:\d\d/g) ?? [];
const after = (ms: number): string => formatInstant(opening + ms, 'Asia/Shanghai');
const verbs = { response: 'We will respond', resolution: 'We will resolve' };
const nobody = (): undefined => undefined;

const letterOf = (one, ticket, locale, link, nameOf) => ticketLetter([one], { ticket, locale, link, nameOf });

describe.each(locales)('%s', (locale) => {
  const clocksIn = (text: string): string[] =>
    (['response', 'resolution'] as const).filter(
      (name) => text.includes(label(locale, 'clock', name)) || text.includes(verbs[name]),
    );
  const deadline = (ms: number): string => formatDeadline(opening + ms, 'Asia/Shanghai', locale);

  test('mails rendered after two priority changes and a hold', () => {
    const dated = game.log.flatMap((event) => {
      const { text } = letterOf(event, game.record(), locale, '', nobody);
      return datesIn(text).map((date) => [event.kind, ...clocksIn(text), date]);
    });
    expect(dated).toEqual([
      ['opened', 'response', deadline(hour)],
      ['clock-warning', 'response', after(hour)],
      ['clock-breached', 'response', deadline(hour)],
      ['clock-breached', 'resolution', deadline(2 * hour)],
      // A lower priority withdraws neither breach.
      ['update-due', after(9 * hour)],
      // The update is still overdue under the new priority.
      ['update-due', after(9 * hour)],
    ]);
  });

  test('a withdrawn breach names the new due time', () => {
    const { record, event } = aTicket({ terms, openedAt: opening });
    const data = { clock: 'resolution', dueAt: opening + 26 * hour };
    const { text } = letterOf({ ...event, kind: 'breach-withdrawn', data }, record, locale, '', nobody);
    expect([clocksIn(text), datesIn(text)]).toEqual([['resolution'], [after(26 * hour)]]);
  });

  test('a paused clock borrows no date from another', () => {
    const { record, event } = aTicket({ terms, openedAt: opening });
    for (const kind of ['breach-withdrawn', 'clock-warning'] as const) {
      const data = { clock: 'resolution', dueAt: null, pct: 50 };
      expect(datesIn(letterOf({ ...event, kind, data }, record, locale, '', nobody).text)).toEqual([]);
    }
  });
});
