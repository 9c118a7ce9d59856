import { expect, test } from 'vitest';
import { lastDayOf, obligationsOf } from './obligations.ts';
import type { Entitlements } from './queries.ts';

test.each([
  ['2026', '2026-12-31'],
  ['2026-Q1', '2026-03-31'],
  ['2026-Q4', '2026-12-31'],
  ['2028-02', '2028-02-29'],
])('%s ends on %s', (period, day) => {
  expect(lastDayOf(period)).toBe(day);
});

const use = (over: Partial<Entitlements['items'][number]>): Entitlements['items'][number] => ({
  service: 'training',
  unit: 'days',
  period: '2026-Q1',
  limit: 6,
  reserved: 0,
  drawn: 4,
  free: 2,
  billed: 0,
  atZero: 'bill',
  ...over,
});
const contract = {
  to: '2026-12-31',
  phases: [
    { name: 'First', from: '2026-01-01', to: '2026-06-30', modules: 'all' as const, levels: {} },
    { name: 'Second', from: '2026-07-01', to: '2026-12-31', modules: 'all' as const, levels: {} },
  ],
};

test('what is left of a period is due on its last day; what is used up or unlimited is no obligation', () => {
  const items = [
    use({}),
    use({ service: 'security', free: 0 }),
    use({ service: 'desk', unit: 'unlimited', limit: null, free: null }),
  ];
  expect(obligationsOf(contract, items, '2026-02-01')).toEqual([
    { kind: 'deliver', on: '2026-03-31', service: 'training', left: 2, unit: 'days' },
    { kind: 'phase', on: '2026-07-01', name: 'Second' },
    { kind: 'end', on: '2026-12-31' },
  ]);
});

test('what is over asks for nothing; the last day itself still does', () => {
  expect(obligationsOf(contract, [use({})], '2026-03-31')[0]).toMatchObject({ kind: 'deliver' });
  expect(obligationsOf(contract, [use({})], '2027-01-01')).toEqual([]);
});
