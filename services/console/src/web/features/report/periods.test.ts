import { expect, test } from 'vitest';
import { quarterOf, quartersOf, yearsOf } from './periods.ts';

test.each([
  ['2026-01-01', '2026-Q1'],
  ['2026-03-31', '2026-Q1'],
  ['2026-04-01', '2026-Q2'],
  ['2026-12-31', '2026-Q4'],
])('%s lies in %s', (date, quarter) => {
  expect(quarterOf(date)).toBe(quarter);
});

test('from the running quarter back to the first one of the contract', () => {
  const contract = { from: '2025-11-01', to: '2026-10-31' };
  const quarters = quartersOf(contract, '2026-05-06');
  expect(quarters).toEqual(['2026-Q2', '2026-Q1', '2025-Q4']);
  expect(yearsOf(quarters)).toEqual(['2026', '2025']);
  expect(quartersOf(contract, '2027-02-01')[0]).toBe('2026-Q4');
});

test('a contract that has not begun shows its first quarter', () => {
  expect(quartersOf({ from: '2027-01-01', to: '2027-12-31' }, '2026-12-18')).toEqual(['2027-Q1']);
});
