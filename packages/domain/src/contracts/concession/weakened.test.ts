import { expect, test } from 'vitest';
import { checkContract } from '../contract/check.ts';
import type { ContractDraft } from '../contract/rules.ts';
import { standardContract } from '../contract/standard.ts';
import { serviceKeys } from '../entitlement/rules.ts';
import { movesPastDays, weakenedClauses } from './weakened.ts';

const fee = (amount: number) => ({ annualFee: { currency: 'CNY', amount } });
const draft = (over: object): ContractDraft => {
  const standard = standardContract({
    customer: 'acme',
    customerName: 'Acme',
    from: '2026-02-15',
    timeZone: 'Asia/Shanghai',
  });
  const checked = checkContract({ ...standard, ...fee(100), ...over });
  if ('errors' in checked) throw new Error(JSON.stringify(checked.errors));
  return checked.contract;
};
const sla = (over: object) => {
  const level = { clocks: [{ name: 'response', target: '1h', hours: '24x7', ...over }] };
  return { levels: { P1: level, P2: level, P3: level } };
};
const credit = (over: object, caps = {}) => ({
  credits: { clauses: [{ id: 'late', on: {}, amount: { fixed: 200 }, ...over }], caps },
});
const services = (amount: number, rate: number) => ({
  services: Object.fromEntries(
    serviceKeys.map((key) => [
      key,
      { included: true, entitlement: { unit: 'count', amount, per: 'year' }, atZero: 'bill', rate },
    ]),
  ),
});
const slowPhase = {
  name: 'ramp-up',
  from: '2026-03-01',
  to: '2026-03-31',
  modules: 'all',
  ...sla({ target: '9h' }),
};

test.each([
  ['sla', sla({}), sla({ target: '2h' })],
  ['sla', sla({}), sla({ hours: { calendar: 'office' } })],
  ['sla', sla({ pausesOn: [] }), sla({ pausesOn: ['vendor'] })],
  ['sla', sla({}), { ...sla({}), phases: [slowPhase] }],
  ['credits', credit({}), { credits: undefined }],
  ['credits', credit({}), credit({ amount: { fixed: 100 } })],
  ['credits', credit({}), credit({ on: { levels: ['P1'] } })],
  ['credits', credit({}), credit({}, { year: 1_000 })],
  [
    'availability',
    { availability: { target: 99.9, per: 'month' } },
    { availability: { target: 99, per: 'month' } },
  ],
  ['fee', fee(100), fee(101)],
  ['services', services(6, 100), services(5, 100)],
  ['services', services(6, 100), services(6, 101)],
  ['obligations', { recovery: { rpo: '15m', rto: '1h' } }, { recovery: { rpo: '15m', rto: '2h' } }],
])('%s is weakened in one direction only (%#)', (clause, better, worse) => {
  expect(weakenedClauses(draft(better), draft(worse))).toEqual([clause]);
  expect(weakenedClauses(draft(worse), draft(better))).toEqual([]);
});

test.each([
  [{ from: '2026-03-01' }, '2026-06-01', true],
  [{ from: '2026-03-01' }, '2026-02-01', false],
  [{ timeZone: 'Europe/Berlin' }, '2026-06-01', true],
  [{ periods: 'calendar' }, '2026-06-01', true],
  [{ periods: 'contract' }, '2026-06-01', false],
  [{ to: '2026-05-31' }, '2026-06-01', true],
  [{ to: '2026-06-01' }, '2026-06-01', false],
  [{ to: '2028-02-14' }, '2027-02-15', false],
  [{ to: '2028-02-14' }, '2027-02-16', true],
])('%j on %s moves past days: %s', (change, today, expected) => {
  expect(movesPastDays(draft({}), draft(change), today)).toBe(expected);
});
