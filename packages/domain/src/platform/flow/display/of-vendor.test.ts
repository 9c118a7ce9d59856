import { expect, test } from 'vitest';
import { displayOfStaff } from './of-vendor.ts';
import { defaultDisplay, localTime } from './rules.ts';

const now = Date.parse('2026-12-26T00:00:00Z');
const person = (roles: string[], locale: 'en' | 'zh-CN', timeZone: string) => ({ roles, locale, timeZone });
const agent = person(['agent'], 'zh-CN', 'Asia/Shanghai');

test('project managers decide, and times follow daylight saving', () => {
  const display = displayOfStaff([agent, agent, person(['project-manager'], 'en', 'Europe/Berlin')], now);
  expect(display.locale).toBe('en');
  const shown = (at: string): string => localTime(display, Date.parse(at));
  expect(shown('2027-03-28T00:59:59Z')).toBe('2027-03-28 01:59:59 (UTC+01:00)');
  expect(shown('2027-03-28T01:00:00Z')).toBe('2027-03-28 03:00:00 (UTC+02:00)');
  expect(shown('2028-12-31T23:30:00Z')).toBe('2029-01-01 00:30:00 (UTC+01:00)');
});

test('without project managers the majority of the staff decides', () => {
  const canadian = person(['agent'], 'en', 'America/St_Johns');
  const display = displayOfStaff([agent, canadian, canadian], now);
  expect([display.locale, localTime(display, now)]).toEqual(['en', '2026-12-25 20:30:00 (UTC-03:30)']);
});

test('without staff, or with an unknown time zone, the defaults apply', () => {
  expect(displayOfStaff([], now)).toEqual(defaultDisplay);
  expect(displayOfStaff([person([], 'zh-CN', 'Beijing time')], now)).toEqual(defaultDisplay);
});
