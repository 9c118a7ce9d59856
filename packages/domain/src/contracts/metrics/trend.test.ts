import { expect, test } from 'vitest';
import { periodBefore } from '../attainment/period.ts';
import { percentText } from './percent.ts';
import { trendOf } from './trend.ts';

test.each([
  ['sla-attainment', 95, 90, { direction: 'up', verdict: 'better' }],
  ['resolution-time', 95, 90, { direction: 'up', verdict: 'worse' }],
  ['tickets-opened', 3, 9, { direction: 'down' }],
  ['backlog', 0, 0, { direction: 'flat' }],
  ['satisfaction', 80, null, undefined],
  ['satisfaction', null, 80, undefined],
])('%s at %s after %s', (metric, value, before, trend) => {
  expect(trendOf({ metric, value }, { metric, value: before })).toEqual(trend);
});

test('amounts in different currencies are not compared', () => {
  const credits = (currency) => ({ metric: 'service-credits', value: currency.length, currency });
  expect(trendOf(credits('CNY'), credits('EUR'))).toBeUndefined();
});

test('the previous period has the same length', () => {
  expect(['2026-Q1', '2026-Q4', '2026-01', '2026-10', '2026'].map(periodBefore)).toEqual([
    '2025-Q4',
    '2026-Q3',
    '2025-12',
    '2026-09',
    '2025',
  ]);
});

test('a percentage is never rounded up, and an exact tenth is never rounded down', () => {
  expect([99.999, 94.96, 64.705, 0.04, 0].map(percentText)).toEqual([
    '99.9 %',
    '94.9 %',
    '64.7 %',
    '< 0.1 %',
    '0.0 %',
  ]);
  for (let tenths = 1; tenths <= 1_000; tenths += 1)
    expect(percentText(tenths / 10)).toBe(`${(tenths / 10).toFixed(1)} %`);
});
