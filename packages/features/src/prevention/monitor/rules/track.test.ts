import { businessHours } from '@perennial/domain/contracts/calendar/hours';
import { expect, test } from 'vitest';
import { monitorBody, withDefaults } from '../model.ts';
import { availabilityOf, intervalsOf, overrunOf, siteIntervals } from './intervals.ts';
import { checkHeartbeat, judge } from './judge.ts';
import { track, untracked } from './track.ts';

const minute = 60_000;
/** A Monday. */
const start = Date.parse('2026-01-05T09:00:00+08:00');
const settingsOf = (more = {}) =>
  withDefaults(monitorBody.parse({ name: 'Web', probe: { how: 'http', url: 'site:/' }, ...more }));
const verdicts = { '.': 'up', '~': 'degraded', 'x': 'down', '?': 'unknown' };

/** One character a minute; a space is silence. */
const historyOf = (text) => {
  const samples = [...text].flatMap((char, i) =>
    char === ' ' ? [] : { at: start + i * minute, verdict: verdicts[char], tookMs: 1 },
  );
  return { id: 'web', counted: [{ from: start }], ...track(untracked, samples, settingsOf()) };
};
const drawn = (intervals) =>
  intervals
    .map(({ from, to, state }) =>
      (Object.keys(verdicts).find((char) => verdicts[char] === state) ?? 'm').repeat((to - from) / minute),
    )
    .join('');
const rangeOf = (text) => ({ from: start, to: start + text.length * minute });
const statesOf = (text) => drawn(intervalsOf(historyOf(text), rangeOf(text), rangeOf(text).to));

test.each([
  ['two failures are no outage', '..xx..', '......'],
  ['an outage runs from its first failure to its first success', '..xxx...', '..xxx...'],
  ['one success does not end an outage', '.xxx.xx..', '.xxxxxx..'],
  ['slow results degrade', '.~~~..~.', '.~~~....'],
  ['one missed result is tolerated', '.. ..', '.....'],
  ['silence is unknown from the first missed result', '..    ..', '..????..'],
  ['silence does not prolong an outage', '.xxx    ..', '.xxx????..'],
  ['silence up to now is unknown', '..    ', '..????'],
  ['a refused probe is unknown at once', '..?..', '..?..'],
  ['failures that silence left unconfirmed are unknown', '..xx   .', '..?????.'],
])('%s', (_, results, states) => expect(statesOf(results)).toBe(states));

test('a flapping monitor is degraded until it has been stable, although no streak makes it down', () => {
  expect(historyOf('.x.x.x.x.').tracker).toMatchObject({ flapping: true, state: 'degraded' });
  expect(historyOf(`.x.x.x.x${'.'.repeat(19)}`).tracker).toMatchObject({ flapping: false, state: 'up' });
});

test('a site is down if any monitor is, and maintenance and unknown time are left out of the percentage', () => {
  const [web, db] = ['.xxx....xxx.', '.....?......'];
  const range = rangeOf(web);
  const maintenance = [{ from: start + 8 * minute, to: start + 10 * minute }];
  const intervals = siteIntervals([historyOf(`${web}.`), historyOf(db)], maintenance, range, range.to);
  expect(drawn(intervals)).toBe('.xxx.?..mmx.');
  expect(availabilityOf(intervals)).toMatchObject({
    percent: 55.555,
    unknownMs: minute,
    maintenanceMs: 2 * minute,
  });
  expect(availabilityOf([]).percent).toBeUndefined();
});

test('a monitor that has never reported makes a site unknown only if it is alone', () => {
  const statesWith = (...texts) =>
    drawn(siteIntervals(texts.map(historyOf), [], rangeOf('....'), rangeOf('....').to));
  expect([statesWith('', '....'), statesWith('', '  ..'), statesWith('')]).toEqual(['....', '??..', '????']);
});

test('a target is missed by the first millisecond beyond its allowance', () => {
  const overrun = (downMs) => overrunOf({ upMs: 1_000_000 - downMs, degradedMs: 0, downMs }, 99.9);
  expect([overrun(1_000), overrun(1_001)]).toEqual([0, 1]);
});

const office = businessHours({ kind: 'weekdays', tz: 'Asia/Shanghai', from: '09:00', to: '18:00' });
const hour = 60 * minute;

test('an interface is judged in business time, and is never down while the office is closed', () => {
  const verdictOf = (measure, at, value) => {
    const settings = settingsOf({
      probe: { how: 'sql', query: 'q' },
      interface: { id: 'mes', measure },
      down: { above: 7_200 },
    });
    return judge({ settings: settings }, { at, tookMs: 1, outcome: 'ok', value, evidence: '' }, office)
      .verdict;
  };
  // The last success was on Friday at 17:00.
  expect(verdictOf('last-success', start + hour, 65 * 3_600)).toBe('up');
  expect(verdictOf('last-success', start + 2 * hour, 66 * 3_600)).toBe('down');
  expect([verdictOf('backlog', start, 9_000), verdictOf('backlog', start - hour, 9_000)]).toEqual([
    'down',
    'degraded',
  ]);
  expect([verdictOf('count-gap', start, -9_000), verdictOf('error-share', start, undefined)]).toEqual([
    'down',
    'unknown',
  ]);
});

test('a heartbeat that could not have been received is unknown, not missed', () => {
  const monitor = { settings: { everyMs: hour }, savedAt: 0, beat: { at: start, ok: true } };
  const outcome = (at, listeningSince) =>
    checkHeartbeat(monitor, { graceMs: minute }, { at, hours: office, listeningSince }).outcome;
  expect([
    outcome(start + hour, 0),
    outcome(start + 2 * hour, 0),
    outcome(start + 2 * hour, start + hour),
  ]).toEqual(['ok', 'failed', 'refused']);
});
