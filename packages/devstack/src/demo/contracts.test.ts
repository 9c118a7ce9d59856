import { chinaYears } from '@perennial/domain/contracts/calendar/china/index';
import { calendarOf } from '@perennial/domain/contracts/calendar/holiday-set/resolve';
import { termsFor } from '@perennial/domain/contracts/contract/terms';
import { firstClocks } from '@perennial/domain/contracts/sla/first-clocks';
import { requiredLevels } from '@perennial/domain/desk/ticket/rules';
import { expect, test } from 'vitest';
import { demoCalendar, demoContracts, demoDrafts, demoStart } from './contracts.ts';

const opened = Date.parse('2028-03-06T10:00:00+08:00');
const [acme, bohai] = demoContracts(2028).map((c) => ({ ...c, version: 1 }));

test('the demo runs on the shipped example, moved to the year asked for and through the next', () => {
  expect(acme).toMatchObject({ id: 'acme-service', customer: 'acme', from: '2028-01-01', to: '2029-12-31' });
  expect(acme?.phases?.map((p) => [p.from, p.to])).toEqual([
    ['2028-01-01', '2028-06-30'],
    ['2028-07-01', '2029-12-31'],
  ]);
  expect(Object.keys(acme?.services ?? {})).toHaveLength(12);
  expect(JSON.stringify(acme)).not.toContain('2026');
  expect(bohai).toMatchObject({ id: 'bohai-service', from: '2028-01-01', to: '2029-12-31' });
  expect(bohai).not.toHaveProperty('phases');
});

test('what follows the calendar does so by its newest version', () => {
  const [first] = demoDrafts('2028-02-15', 7);
  expect(JSON.stringify(first?.contract)).toContain('"id":"cn-office","version":7');
  expect(JSON.stringify(first?.draft)).not.toContain('"version"');
});

test('a ticket of any level and module gets clocks with a due instant', () => {
  const { spec } = calendarOf(demoCalendar(), 1, chinaYears);
  for (const contract of [acme, bohai])
    for (const module of ['inventory', 'finance'])
      for (const level of requiredLevels) {
        if (!contract) throw new Error('the demo has no contract');
        const terms = termsFor(contract, { module, tier: 'premium', at: opened });
        const clocks = firstClocks(terms, { level, openedAt: opened }, () => spec);
        expect(clocks.length).toBeGreaterThan(0);
        expect(clocks.every((c) => c.dueAt !== null && c.dueAt > opened)).toBe(true);
      }
});

test.each([
  ['2026-12-31T23:59:59+08:00', '2026-02-15', '2028-02-14'],
  ['2027-01-01T00:00:00+08:00', '2026-03-15', '2028-03-14'],
  ['2028-02-29T12:00:00+08:00', '2027-04-15', '2029-04-14'],
])('on %s the main contract runs from %s to %s', (now, from, to) => {
  const [main, other] = demoDrafts(demoStart(Date.parse(now)), 1);
  expect(main.contract).toMatchObject({ from, to, phases: [{ from }, { to }] });
  expect(other.contract.to > now).toBe(true);
});
