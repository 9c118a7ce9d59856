import { expect, test } from 'vitest';
import { china2025 } from './china/2025.ts';
import { china2026 } from './china/2026.ts';
import { china2027 } from './china/2027.ts';
import { holidayCoverage, missingHolidayYears, storedSpec } from './coverage.ts';
import { calendarOf } from './holiday-set/resolve.ts';
import type { Calendar } from './rules.ts';
import { calendarFile } from './schema.ts';

const base = { id: 'office', name: 'Office', tz: 'Asia/Shanghai', week: { mon: [['09:00', '18:00']] } };
const office = (years = [china2025, china2026], more: object = {}): Calendar =>
  calendarOf(calendarFile.parse({ ...base, holidaySets: [{ set: 'cn' }], ...more }), 1, years);
const at = (local: string): number => Date.parse(`${local}+08:00`);
const missing = (calendar: Calendar, from: string, due: string): number[] =>
  missingHolidayYears(
    { hours: { kind: 'calendar', id: 'office', version: 1 }, startedAt: at(from), dueAt: at(due) },
    () => storedSpec(calendar),
  );

test('a due date is provisional from the first instant of a year without data, in local time', () => {
  expect(missing(office(), '2026-12-26T10:00', '2027-01-01T00:00')).toEqual([]);
  expect(missing(office(), '2026-12-26T10:00', '2027-01-01T00:01')).toEqual([2027]);
});

test('a year without data on the way to the due date makes it provisional too', () => {
  expect(missing(office([china2025, china2027]), '2026-12-26T10:00', '2027-01-04T18:00')).toEqual([2026]);
});

test('a company holiday does not stand in for the notice of its year', () => {
  const calendar = office(undefined, { holidays: ['2027-03-01'] });
  expect(missing(calendar, '2026-12-26T10:00', '2027-01-04T18:00')).toEqual([2027]);
});

test('without notices, a calendar covers the years of its own holidays; without any it never expires', () => {
  const own = office([], { holidaySets: [], holidays: ['2026-05-01'] });
  expect(missing(own, '2026-12-26T10:00', '2027-01-04T18:00')).toEqual([2027]);
  const plain = office([], { holidaySets: [] });
  expect(missing(plain, '2026-12-26T10:00', '2027-01-04T18:00')).toEqual([]);
  expect(holidayCoverage(plain, at('2026-12-26T10:00'))).toBeUndefined();
});

test.each([
  ['2026-10-31T23:59', { missingYear: 2027, daysLeft: 61, expiring: false }],
  ['2026-11-01T00:00', { missingYear: 2027, daysLeft: 60, expiring: true }],
  ['2027-01-02T00:00', { missingYear: 2027, daysLeft: -2, expiring: true }],
  ['2028-01-01T00:00', { missingYear: 2028, daysLeft: -366, expiring: true }],
])('the end of the data as seen on %s', (now, expected) => {
  expect(holidayCoverage(office(), at(now))).toEqual({ endsOn: '2026-12-31', ...expected });
});

test('the data ends at its first gap', () => {
  expect(holidayCoverage(office([china2025, china2027]), at('2025-06-01T00:00'))?.endsOn).toBe('2025-12-31');
});
