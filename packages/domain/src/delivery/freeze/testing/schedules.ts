/** Random schedules around the days on which clocks change, months turn and holidays fall. */
import { sample } from '@perennial/testkit/sample';
import * as fc from 'fast-check';
import { dateOf, dayMs } from '../../../contracts/calendar/dates.ts';
import { type CalendarSpec, weekdays } from '../../../contracts/calendar/rules.ts';
import { aSpec, changes, officeWeek } from '../../../contracts/calendar/testing/specs.ts';
import type { Freeze, SiteSchedule, WeeklyWindow } from '../rules.ts';

const quarterMs = 900_000;
const time = fc
  .integer({ min: 0, max: 95 })
  .map((q) => `${String(Math.floor(q / 4)).padStart(2, '0')}:${String((q % 4) * 15).padStart(2, '0')}`);

const weekly: fc.Arbitrary<WeeklyWindow> = fc.record({
  days: fc.subarray([...weekdays], { minLength: 1 }),
  from: time,
  to: time,
});

const few = fc.integer({ min: 0, max: 3 });

const near = (date: string, days: number) =>
  fc.integer({ min: -days, max: days }).map((d) => dateOf(Date.parse(`${date}T00:00:00Z`) / dayMs + d));

const calendarNear = (date: string): fc.Arbitrary<CalendarSpec> =>
  fc
    .record({
      // A date Samoa left out is no date to the wall clock, but one to who counts days.
      tz: fc.constantFrom(...changes.map(([tz]) => tz).filter((tz) => tz !== 'Pacific/Apia')),
      holidays: fc.uniqueArray(near(date, 8), { maxLength: 6 }),
      worked: fc.uniqueArray(near(date, 8), { maxLength: 2 }),
    })
    .map(({ tz, holidays, worked }) =>
      aSpec({
        tz,
        week: officeWeek(['09:00', '18:00']),
        holidays: holidays.map((day) => ({ date: day })),
        specialDays: worked.map((day) => ({ date: day, windows: [['09:00', '12:00']], kind: 'make-up' })),
      }),
    );

/** Drawn once each: a calendar is compiled for every year it is asked for, which would take longer than the rest. */
const places = changes.map(([timeZone, around]) => ({
  timeZone,
  around,
  specs: sample(calendarNear(around), 50),
}));

export type Case = { schedule: SiteSchedule; around: string; from: number };

export const scheduleCase: fc.Arbitrary<Case> = fc
  .constantFrom(...places)
  .chain(({ timeZone, around, specs }) => {
    const middle = Date.parse(`${around}T00:00:00Z`);
    const instant = fc.integer({ min: -500, max: 500 }).map((q) => middle + q * quarterMs);
    const span = fc.tuple(instant, fc.integer({ min: 1, max: 300 }));
    const when: fc.Arbitrary<Freeze['when']> = fc.oneof(
      fc
        .tuple(near(around, 5), near(around, 5))
        .map((dates) => dates.toSorted())
        .map(([from = '', to = '']) => ({ kind: 'span' as const, from, to })),
      span.map(([from, quarters]) => ({
        kind: 'span' as const,
        from: new Date(from).toISOString(),
        to: new Date(from + quarters * quarterMs).toISOString(),
      })),
      fc.record({
        kind: fc.constant('month-end' as const),
        calendar: fc.constant('c'),
        before: few,
        after: few,
      }),
      fc.record({
        kind: fc.constant('holidays' as const),
        calendar: fc.constant('c'),
        minDays: fc.integer({ min: 1, max: 5 }),
        before: few,
        after: few,
      }),
    );
    return fc.record({
      around: fc.constant(around),
      from: instant,
      schedule: fc.record({
        windows: fc.record({
          timeZone: fc.constant(timeZone),
          weekly: fc.array(weekly, { maxLength: 3 }),
          extra: fc.array(
            span.map(([from, quarters]) => ({ from, to: from + quarters * quarterMs })),
            { maxLength: 2 },
          ),
        }),
        freezes: fc.array(when, { maxLength: 3 }).map((all) =>
          all.map((one, i) => ({
            id: `f${i}`,
            name: { zh: '冻结', en: 'Freeze' },
            when: one,
            emergency: i === 1,
          })),
        ),
        calendars: fc.constantFrom(...specs).map((spec) => [{ id: 'c', version: 1, spec }]),
      }),
    });
  });
