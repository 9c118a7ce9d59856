import { expect, test } from 'vitest';
import { surveyDates } from './schedule.ts';

test.each([
  ['quarter', true, '2026-01-01', '2026-12-31', 'p2026-04-01 p2026-07-01 p2026-10-01 a2026-11-17'],
  ['half-year', false, '2026-08-31', '2027-08-30', 'p2027-02-28 p2027-08-30'],
  ['none', true, '2026-03-01', '2028-02-29', 'a2027-01-15 a2028-01-16'],
  ['quarter', true, '2026-03-01', '2026-03-20', 'a2026-03-01'],
  ['none', false, '2026-01-01', '2026-12-31', ''],
] as const)('every %s, annual %s, from %s to %s', (every, annual, from, to, dates) => {
  expect(
    surveyDates({ every, annual }, { from, to })
      .map(({ kind, date }) => kind[0] + date)
      .join(' '),
  ).toBe(dates);
});
