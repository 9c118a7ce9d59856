/** The optional clauses: what is refused, when a same-day target is due, and which amendments are worse. */
import { expect, test } from 'vitest';
import { weakenedClauses } from '../concession/weakened.ts';
import { firstClocks } from '../sla/first-clocks.ts';
import { nextReminder } from './other-clause/reminder.ts';
import { canFollow, prevailing } from './sites.ts';
import { baseTerms } from './terms.ts';
import { aClock, aContract, aFile, aPhase, faultsIn, withClock } from './testing/files.ts';

const base = { annualFee: { currency: 'CNY', amount: 12_000_000 }, availability: { target: 99.5 } };
const amount = { fixed: 100 };
const credit = (clause, caps = {}) => ({ credits: { clauses: [{ id: 'c', on: {}, ...clause }], caps } });
const uptime = (...limits) =>
  credit({
    on: { clocks: ['availability'] },
    bands: limits.map((below, i) => ({ below, amount: { fixed: 100 * (i + 1) } })),
  });
const shares = (...all) => ({ paymentSchedule: all.map(([on, percent]) => ({ on, percent })) });
const text = { title: 'Renewal', text: 'Renews by itself' };
const { matrix, levels } = aFile();
const at = '/credits/clauses/0';

test.each([
  [shares(['2026-01-01', 50], ['2026-07-01', 40]), '/paymentSchedule total'],
  [{ ...shares(['2026-01-01', 100], ['2027-01-01', 50]), to: '2027-12-31' }, '/paymentSchedule total'],
  [shares(['2026-01-01', 50], ['2026-01-01', 50]), '/paymentSchedule/1/on duplicate'],
  [{ otherClauses: [text, text] }, '/otherClauses/1/title duplicate'],
  [{ matrix: { ...matrix, user: { ...matrix.user, low: 'P4' } } }, '/matrix/user/low unknown'],
  [{ phases: [aPhase({ levels: { P4: { clocks: [] } } })] }, '/phases/0/levels/P4 unknown'],
  [credit({ amount, on: { levels: ['P4'] } }), `${at}/on/levels unknown`],
  [credit({}), `${at}/amount missing`],
  [credit({ bands: [{ amount }] }), `${at}/bands/0 either`],
  [
    credit({
      bands: [
        { over: '1h', amount },
        { below: 99, amount },
      ],
    }),
    `${at}/bands/1 either`,
  ],
  [credit({ bands: [{ below: 99, amount }] }), `${at}/bands/0/below notAvailability`],
  [uptime(99.9), `${at}/bands/0/below aboveTarget`],
  [uptime(99, 99), `${at}/bands/1 duplicate`],
])('%j is refused', (over, fault) => {
  expect(faultsIn(aFile({ ...base, ...over }))).toEqual([fault]);
});

test('shares, and bands and caps in percent, need a fee', () => {
  const bands = [{ over: '1h', amount: { milliPct: 1, period: 'year' } }];
  expect(
    faultsIn(aFile({ ...shares(['2026-01-01', 100]), ...credit({ bands }, { yearPercent: 5 }) })),
  ).toEqual([
    `${at}/bands/0/amount/milliPct noFee`,
    '/credits/caps/yearPercent noFee',
    '/paymentSchedule noFee',
  ]);
});

const office = { kind: 'weekdays', tz: 'Asia/Shanghai', from: '09:00', to: '18:00' };

// 6 March 2026 is a Friday.
test.each([
  [office, '06T07:00', '06T18:00'],
  [office, '06T17:59', '06T18:00'],
  [office, '06T18:00', '09T18:00'],
  [office, '07T10:00', '09T18:00'],
  ['24x7', '07T00:00', '07T23:59:59'],
  ['24x7', '07T23:59:59', '08T23:59:59'],
])('a same-day target in %j from %s is due at %s', (hours, opened, due) => {
  const instant = (time) => Date.parse(`2026-03-${time}+08:00`);
  const terms = baseTerms(aContract(withClock(aClock({ target: 'same-day', hours }))));
  expect(firstClocks(terms, { level: 'P1', openedAt: instant(opened) })).toMatchObject([
    { dueAt: instant(due) },
  ]);
});

const strict = { ...levels, P3: levels.P1 };

test.each([
  ['sites', {}, { sites: ['a'] }],
  ['sites', { sites: ['a', 'b'] }, { sites: ['a'] }],
  ['payment', { instalments: 'quarter' }, { instalments: 'half-year' }],
  ['payment', {}, { tax: { percent: 6 } }],
  ['payment', { paymentDays: 30 }, { paymentDays: 10 }],
  ['sla', { levels: strict }, { levels: { ...strict, P4: { clocks: [] } } }],
  ['credits', uptime(99.5, 95), uptime(99.5, 94.999)],
  ['credits', credit({ amount }), credit({ bands: [{ over: '1h', amount }] })],
  [
    'credits',
    credit({ perOverrun: { every: 'day', amount } }),
    credit({ perOverrun: { every: '24h', amount } }),
  ],
  ['credits', credit({ amount }, { month: 100_001 }), credit({ amount }, { monthPercent: 10 })],
])('%s: %j is better for the customer than %j', (clause, ...files) => {
  const [better, worse] = files.map((over) => aContract({ ...base, ...over }));
  expect([weakenedClauses(better, worse), weakenedClauses(worse, better)]).toEqual([[clause], []]);
});

test('other shares or wording cannot be ranked, and a reminder is no term', () => {
  const old = aContract({ ...base, otherClauses: [text] });
  expect(weakenedClauses(old, aContract({ ...base, ...shares(['2026-05-01', 100]) }))).toEqual([
    'payment',
    'other',
  ]);
  expect(
    weakenedClauses(old, { ...old, otherClauses: [{ ...text, reminder: { on: '2026-11-01' } }] }),
  ).toEqual([]);
});

test.each([
  [undefined, '2026-01-16', undefined],
  ['week', '2026-01-22', '2026-01-22'],
  ['week', '2026-01-23', '2026-01-29'],
  ['month', '2031-03-15', '2031-03-15'],
  ['half-year', '2026-07-16', '2027-01-15'],
])('a reminder of 15 January, every %s, is from %s next due on %s', (every, from, due) => {
  expect(nextReminder({ on: '2026-01-15', every }, from)).toBe(due);
});

test('a contract is renewed or replaced only by one for its sites', () => {
  const [a, b, rest] = [
    aContract({ id: 'a', sites: ['a'] }),
    aContract({ id: 'b', sites: ['b'] }),
    aContract(),
  ];
  const next = { ...a, id: 'next', from: '2027-01-01', to: '2027-12-31' };
  expect([a, b, rest].filter((old) => canFollow(old, next, [a, b, rest, next]))).toEqual([a]);
  expect(canFollow(rest, next, [rest, next])).toBe(true);
  expect([a, b, rest].map(({ id }) => prevailing([next, a, b, rest], id))).toEqual([undefined, b, rest]);
});
