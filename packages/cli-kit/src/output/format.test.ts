import { expect, test } from 'vitest';
import { formatMoney, formatTime } from './format.ts';

test('an instant is shown in the given zone, and anything else as it came', () => {
  expect(formatTime('2026-01-05T01:00:00.000Z', 'Asia/Shanghai')).toBe('2026-01-05 09:00:00');
  expect(formatTime('2026-01-05T01:00:00.000Z', 'America/New_York')).toBe('2026-01-04 20:00:00');
  expect(formatTime('', 'UTC')).toBe('');
  expect(formatTime('soon', 'UTC')).toBe('soon');
});

test.each([
  [120_000_000, 'CNY', '¥1,200,000.00'],
  [5, 'EUR', 'EUR 0.05'],
  [0, 'USD', 'USD 0.00'],
  [1500, 'JPY', 'JPY 1,500'],
  [1234, 'KWD', 'KWD 1.234'],
])('%i minor units of %s are %s', (minor, currency, text) => {
  expect(formatMoney(minor, currency)).toBe(text);
});
