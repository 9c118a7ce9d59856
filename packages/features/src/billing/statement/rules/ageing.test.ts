import { expect, test } from 'vitest';
import { ageingOf } from './ageing.ts';

const fee = { id: 'fee', kind: 'fee', date: '2026-05-10', dueOn: '2026-05-10', amount: 170 };
const payment = (amount) => ({ id: `${amount}`, kind: 'payment', date: '2026-05-10', amount: -amount });

test.each([
  ['2026-05-10', [], { notDue: 170 }],
  ['2026-06-09', [payment(70)], { upTo30: 100 }],
  ['2026-06-10', [], { upTo90: 170 }],
  ['2027-01-01', [payment(170), { ...payment(-170), date: '2027-01-01' }], { upTo365: 170 }],
  ['2027-05-11', [payment(200)], { inCredit: -30 }],
])('on %s, after %j', (today, others, expected) => {
  const parts = Object.entries(ageingOf([fee, ...others], today)).filter(([, amount]) => amount !== 0);
  expect(Object.fromEntries(parts)).toEqual(expected);
});
