import { expect, test } from 'vitest';
import { formatDuration, shortDuration } from './duration.ts';
import { amountText, signedAmountText } from './money.ts';
import { localName } from './name.ts';
import { dateText, formatDeadline, formatInstant, readableDate, timeText, weekdayName } from './time.ts';

test.each([
  [999, '0 s', '0 秒'],
  [59_999, '59 s', '59 秒'],
  [60_000, '1 min', '1 分钟'],
  [3_599_999, '59 min', '59 分钟'],
  [3_600_000, '1 h', '1 小时'],
  [86_399_999, '23 h 59 min', '23 小时 59 分钟'],
  [86_400_000, '1 d', '1 天'],
  [90_060_000, '1 d 1 h', '1 天 1 小时'],
  [-61_000, '1 min', '1 分钟'],
])('%i ms are %s in short, never rounded up', (ms, en, zh) => {
  expect([shortDuration(ms, 'en'), shortDuration(ms, 'zh-CN')]).toEqual([en, zh]);
});

test.each([
  [-999, '0 s'],
  [-90_500, '-1 min 30 s'],
  [3_599_999, '59 min 59 s'],
  [90_061_000, '1 d 1 h 1 min'],
])('%i ms are %s', (ms, text) => {
  expect(formatDuration(ms, 'en')).toBe(text);
});

test.each([
  [120_000, 'CNY', '¥1,200.00'],
  [5, 'EUR', 'EUR\u00a00.05'],
  [1500, 'JPY', 'JPY\u00a01,500'],
  [1234, 'KWD', 'KWD\u00a01.234'],
])('%i minor units of %s are %s in both languages', (amount, currency, text) => {
  expect([amountText(amount, currency, 'en'), amountText(amount, currency, 'zh-CN')]).toEqual([text, text]);
});

test('a signed statement names the yuan by its code', () => {
  expect(signedAmountText(120_000, 'CNY', 'en')).toBe('CNY\u00a01,200.00');
});

const at = Date.parse('2026-01-04T16:05:09.999Z');

test.each([
  ['Asia/Shanghai', '2026-01-05 00:05:09 (UTC+08:00)', '2026-01-05 00:05', '1月5日 00:05'],
  ['UTC', '2026-01-04 16:05:09 (UTC+00:00)', '2026-01-04 16:05 (UTC+00:00)', '1月4日 16:05 (UTC+00:00)'],
  [
    'America/St_Johns',
    '2026-01-04 12:35:09 (UTC-03:30)',
    '2026-01-04 12:35 (UTC-03:30)',
    '1月4日 12:35 (UTC-03:30)',
  ],
])('an instant in %s', (zone, instant, minute, deadline) => {
  expect(formatInstant(at, zone)).toBe(instant);
  expect(timeText(at, zone, 'zh-CN')).toBe(minute);
  expect(formatDeadline(at, zone, 'zh-CN')).toBe(deadline);
  expect(dateText(new Date(at).toISOString(), zone)).toBe(instant.slice(0, 10));
});

test('a calendar date is the same day in every zone', () => {
  expect(readableDate('2026-01-05', 'date', 'en')).toBe('5 Jan 2026');
  expect(readableDate('2026-01-05', 'day', 'zh-CN')).toBe('1月5日');
  expect([weekdayName(0, 'en'), weekdayName(6, 'zh-CN')]).toEqual(['Mon', '周日']);
});

test('a name that is missing in the language of the reader is taken from the other', () => {
  expect(localName({ name: 'Finance', nameZh: '财务' }, 'zh-CN')).toBe('财务');
  expect(localName({ name: 'Finance', nameZh: '' }, 'zh-CN')).toBe('Finance');
  expect(localName({ nameZh: '财务' }, 'en')).toBe('财务');
});
