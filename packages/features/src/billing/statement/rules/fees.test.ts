import { expect, test } from 'vitest';
import { feePostings } from './fees.ts';

const fee = (amount) => ({ annualFee: { currency: 'CNY', amount } });
const base = { id: 'c', from: '2026-03-01', to: '2027-02-28', timeZone: 'Asia/Shanghai', ...fee(1_200) };
const shares = (byDate) => ({
  paymentSchedule: Object.entries(byDate).map(([on, percent]) => ({ on, milliPct: percent * 1_000 })),
});
const halves = shares({ '2026-03-10': 50, '2026-09-10': 50 });

test.each([
  ['half-years', { instalments: 'half-year' }, {}, '2026-03-01 600, 2026-09-01 600'],
  [
    'calendar half-years',
    { instalments: 'half-year', periods: 'calendar' },
    {},
    '2026-03-01 400, 2026-07-01 600, 2027-01-01 200',
  ],
  [
    'shares before and after the term',
    shares({ '2026-02-20': 90, '2027-03-15': 10 }),
    {},
    '2026-02-20 1080, 2027-03-15 120',
  ],
  [
    'a year without shares',
    { ...halves, to: '2028-02-29' },
    {},
    '2026-03-10 600, 2026-09-10 600, 2027-03-01 1200',
  ],
  [
    'a postponed share',
    halves,
    { '2026-08-01': shares({ '2026-03-10': 50, '2026-12-01': 50 }) },
    '2026-03-10 600, 2026-12-01 600',
  ],
  [
    'a due share that is postponed',
    halves,
    { '2026-08-01': shares({ '2026-12-01': 100 }) },
    '2026-03-10 600, 2026-12-01 600',
  ],
  [
    'a rise between shares',
    halves,
    { '2026-09-01': { ...halves, ...fee(2_400) } },
    '2026-03-10 600, 2026-09-01 300, 2026-09-10 900',
  ],
  [
    'quarters, then shares',
    { instalments: 'quarter' },
    { '2026-04-01': halves },
    '2026-03-01 300, 2026-06-01 300, 2026-09-10 600',
  ],
  [
    'quarters, then the year',
    { instalments: 'quarter' },
    { '2026-07-01': {} },
    '2026-03-01 300, 2026-06-01 300, 2026-09-01 600',
  ],
  ['the year, then quarters', {}, { '2026-07-01': { instalments: 'quarter' } }, '2026-03-01 1200'],
  ['an early end', {}, { '2026-07-01': { to: '2026-08-31' } }, '2026-03-01 1200, 2026-07-01 -600'],
  [
    'tax on each share',
    { ...halves, tax: { milliPct: 6_000 } },
    {},
    '2026-03-10 600, 2026-03-10 36, 2026-09-10 600, 2026-09-10 36',
  ],
  [
    'tax from the middle',
    {},
    { '2026-09-01': { tax: { milliPct: 6_000 } } },
    '2026-03-01 1200, 2026-09-01 36',
  ],
])('%s', (_, first, amendments, expected) => {
  const versions = Object.entries({ [base.from]: first, ...amendments }).map(([since, over]) => ({
    since,
    contract: { ...base, ...over },
  }));
  expect(
    feePostings(versions, '2030-01-01')
      .map(({ date, amount }) => `${date} ${amount}`)
      .join(', '),
  ).toBe(expected);
});

test.each([
  ['2026-08-31', 'month', '08-31 09-30 10-31 11-30 12-31 01-31 02-28 03-31'],
  ['2026-12-30', 'month', '12-30 01-30 02-28 03-30'],
  ['2026-03-31', 'quarter', '03-31 06-30 09-30 12-31 03-31'],
])('from %s, each %s has one instalment', (from, instalments, days) => {
  const versions = [{ since: from, contract: { ...base, from, to: '2027-12-31', instalments } }];
  expect(
    feePostings(versions, '2027-03-31')
      .map(({ date }) => date.slice(5))
      .join(' '),
  ).toBe(days);
});
