import { expect, test } from 'vitest';
import { dayMs } from '../../contracts/calendar/dates.ts';
import { isoIn } from '../../contracts/calendar/iso.ts';
import { aSpec, hour, officeWeek } from '../../contracts/calendar/testing/specs.ts';
import { frozenSpans } from './frozen.ts';
import type { Freeze, SiteSchedule, WeeklyWindow } from './rules.ts';
import { nextWindow, openWindows } from './windows.ts';

const name = { zh: '封网', en: 'Freeze' };
const nights: WeeklyWindow = { days: ['fri', 'sat'], from: '22:00', to: '04:00' };
/** Spring Festival of 2026, with its make-up Saturday. */
const office = {
  id: 'cn-office',
  version: 3,
  spec: aSpec({
    week: officeWeek(['09:00', '18:00']),
    holidays: ['16', '17', '18', '19', '20', '23'].map((day) => ({ date: `2026-02-${day}` })),
    specialDays: [{ date: '2026-02-14', windows: [['09:00', '18:00']], kind: 'make-up' }],
  }),
};
const schedule = (
  freezes: Freeze['when'][],
  weekly = [nights],
  timeZone = 'Asia/Shanghai',
): SiteSchedule => ({
  windows: { timeZone, weekly, extra: [] },
  freezes: freezes.map((when, i) => ({ id: `f${i}`, name, when })),
  calendars: [office],
});
const shown = (spans: { from: number; to: number }[], timeZone = 'Asia/Shanghai') =>
  spans.map(({ from, to }) => [from, to].map((at) => isoIn(timeZone)(at).slice(0, 16)).join(' to '));
const at = (local: string) => Date.parse(`${local}+08:00`);

test('a night belongs to the day it begins on, and one that is open already begins now', () => {
  const open = openWindows(schedule([]), at('2026-01-03T01:00:00'), at('2026-01-10T23:00:00'));
  expect(shown(open)).toEqual([
    '2026-01-03T01:00 to 2026-01-03T04:00',
    '2026-01-03T22:00 to 2026-01-04T04:00',
    '2026-01-09T22:00 to 2026-01-10T04:00',
    '2026-01-10T22:00 to 2026-01-10T23:00',
  ]);
});

test('windows that touch are one, and single ones come besides', () => {
  const always = schedule([], [{ days: ['mon', 'tue', 'wed'], from: '00:00', to: '00:00' }]);
  always.windows.extra.push({ from: at('2026-01-08T00:00:00'), to: at('2026-01-08T02:00:00') });
  expect(shown(openWindows(always, at('2026-01-05T00:00:00'), at('2026-01-11T00:00:00')))).toEqual([
    '2026-01-05T00:00 to 2026-01-08T02:00',
  ]);
});

test('month-end closing: the last two working days of a month to the first of the next', () => {
  const closing = schedule([{ kind: 'month-end', calendar: 'cn-office', before: 2, after: 1 }]);
  expect(shown(frozenSpans(closing, at('2026-01-31T12:00:00'), at('2026-02-01T12:00:00')))).toEqual([
    '2026-01-29T00:00 to 2026-02-03T00:00',
  ]);
  expect(shown(openWindows(closing, at('2026-01-24T00:00:00'), at('2026-02-08T00:00:00')))).toEqual([
    '2026-01-24T00:00 to 2026-01-24T04:00',
    '2026-01-24T22:00 to 2026-01-25T04:00',
    '2026-02-06T22:00 to 2026-02-07T04:00',
    '2026-02-07T22:00 to 2026-02-08T00:00',
  ]);
});

test('Spring Festival with the working day before it; a single weekend is no holiday', () => {
  const festival = schedule([{ kind: 'holidays', calendar: 'cn-office', minDays: 7, before: 1, after: 0 }]);
  expect(shown(frozenSpans(festival, at('2026-02-01T00:00:00'), at('2026-03-15T00:00:00')))).toEqual([
    // Sunday the 15th belongs to the holiday; the make-up Saturday is the working day before.
    '2026-02-14T00:00 to 2026-02-24T00:00',
  ]);
  const night = openWindows(festival, at('2026-02-13T00:00:00'), at('2026-02-15T12:00:00'));
  expect(shown(night)).toEqual(['2026-02-13T22:00 to 2026-02-14T00:00']);
  expect(night[0]?.endsWith).toBe('freeze');
});

test('dates are those of the site, the last one whole; instants are the same everywhere', () => {
  const when = { kind: 'span', from: '2026-01-09', to: '2026-01-09' } as const;
  for (const [timeZone, from] of [
    ['Asia/Shanghai', '2026-01-08T16:00:00Z'],
    ['Europe/Berlin', '2026-01-08T23:00:00Z'],
  ] as const)
    expect(frozenSpans(schedule([when], [nights], timeZone), Date.parse(from), Date.parse(from) + 1)).toEqual(
      [{ from: Date.parse(from), to: Date.parse(from) + dayMs, freeze: 'f0' }],
    );
  const exact = { kind: 'span', from: '2026-01-09T23:00:00+08:00', to: '2026-01-10T01:00:00+08:00' } as const;
  expect(shown(openWindows(schedule([exact]), at('2026-01-09T12:00:00'), at('2026-01-10T12:00:00')))).toEqual(
    ['2026-01-09T22:00 to 2026-01-09T23:00', '2026-01-10T01:00 to 2026-01-10T04:00'],
  );
});

test('an emergency passes the freezes that let one in, and no other', () => {
  const both = schedule([
    { kind: 'span', from: '2026-01-09', to: '2026-01-11' },
    { kind: 'span', from: '2026-01-11', to: '2026-01-12' },
  ]);
  const [first, second] = both.freezes;
  if (!first || !second) throw new Error('two freezes are missing');
  const freezes = [{ ...first, emergency: true }, second];
  const passing = (emergency: boolean) =>
    nextWindow({ ...both, freezes }, at('2026-01-09T00:00:00'), 5 * hour, { emergency });
  expect(shown([passing(true)].flatMap((w) => w ?? []))).toEqual(['2026-01-09T22:00 to 2026-01-10T04:00']);
  expect(shown([passing(false)].flatMap((w) => w ?? []))).toEqual(['2026-01-16T22:00 to 2026-01-17T04:00']);
});

test('a night is an hour shorter or longer where clocks change, and that decides whether work fits', () => {
  const berlin = schedule([], [{ days: ['sat'], from: '23:00', to: '05:00' }], 'Europe/Berlin');
  const lengths = ['2026-03-28T12:00:00Z', '2026-10-24T12:00:00Z', '2026-06-06T12:00:00Z'].map((from) => {
    const [night] = openWindows(berlin, Date.parse(from), Date.parse(from) + dayMs);
    return night && (night.to - night.from) / hour;
  });
  expect(lengths).toEqual([5, 7, 6]);
  const next = nextWindow(berlin, Date.parse('2026-03-28T12:00:00Z'), 6 * hour);
  expect(shown(next ? [next] : [], 'Europe/Berlin')).toEqual(['2026-04-04T23:00 to 2026-04-05T05:00']);
});

test('work longer than every window has none, and a site that is always open is open beyond a year', () => {
  expect(nextWindow(schedule([]), at('2026-01-05T00:00:00'), 7 * hour)).toBeUndefined();
  const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const;
  const always = schedule([], [{ days: [...days], from: '00:00', to: '00:00' }]);
  const next = nextWindow(always, at('2026-01-05T00:00:00'), hour);
  expect(next && next.to - next.from).toBe(400 * dayMs);
});

test('a calendar that is not there is named', () => {
  const lost = schedule([{ kind: 'month-end', calendar: 'cn-bank', before: 1, after: 1 }]);
  expect(() => openWindows(lost, 0, dayMs)).toThrow('Calendar cn-bank does not exist. Import it first.');
});

test('a freeze ends with its last date, where the clock skips or repeats the hour at midnight', () => {
  const tehran = (holiday: string): SiteSchedule => ({
    windows: { timeZone: 'Asia/Tehran', weekly: [], extra: [] },
    freezes: [{ id: 'f', name, when: { kind: 'holidays', calendar: 'ir', minDays: 1, before: 1, after: 1 } }],
    calendars: [
      {
        id: 'ir',
        version: 1,
        spec: aSpec({
          tz: 'Asia/Tehran',
          week: officeWeek(['09:00', '18:00']),
          holidays: [{ date: holiday }],
        }),
      },
    ],
  });
  const frozen = (holiday: string) => {
    const noon = Date.parse(`${holiday}T12:00:00Z`);
    return shown(frozenSpans(tehran(holiday), noon, noon + hour), 'Asia/Tehran');
  };
  // 24:00 of the 21st was 23:00 again.
  expect(frozen('2015-09-21')).toEqual(['2015-09-18T00:00 to 2015-09-23T00:00']);
  expect(frozen('2015-09-18')).toEqual(['2015-09-17T00:00 to 2015-09-22T00:00']);
  // 00:00 of the 21st was 01:00 at once.
  expect(frozen('2016-03-21')).toEqual(['2016-03-18T00:00 to 2016-03-23T00:00']);
  expect(frozen('2016-03-22')).toEqual(['2016-03-21T01:00 to 2016-03-24T00:00']);
});
