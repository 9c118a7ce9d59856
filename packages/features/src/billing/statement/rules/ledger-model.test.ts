/** Payments, corrections, amendments and confirmations in any order, against a model that only counts months. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ageingOf } from './ageing.ts';
import { customerPostings } from './allocation.ts';
import { appended, differences } from './postings.ts';
import { balancesOf } from './view.ts';

const day = (month, date) => new Date(Date.UTC(2026, 1 + month, date)).toISOString().slice(0, 10);
const sum = (amounts) => amounts.reduce((a, b) => a + b, 0);
const quarter = (i) => ({ from: day(3 * i, 15), to: day(3 * i + 3, 14) });
const term = { id: 'c', from: day(0, 15), to: day(24, 14), timeZone: 'Asia/Shanghai' };

const terms = fc.record({
  monthly: fc.integer({ min: 1, max: 99 }).map((n) => n * 100),
  taxPct: fc.constantFrom(0, 6, 13),
  instalments: fc.constantFrom('month', 'quarter', 'half-year', 'year'),
});
const step = fc.record({
  what: fc.constantFrom(
    'wait',
    'wait',
    'pay',
    'reverse',
    'charge',
    'credit',
    'waive',
    'open',
    'amend',
    'confirm',
  ),
  pick: fc.nat(99),
  amount: fc.integer({ min: 1, max: 50 }).map((n) => n * 100),
  terms,
});

const versionOf = (month, { monthly, taxPct, instalments }) => ({
  since: day(month, 15),
  contract: {
    ...term,
    instalments,
    annualFee: { currency: 'CNY', amount: 12 * monthly },
    tax: { milliPct: taxPct * 1_000 },
  },
});

const play = (first, steps) => {
  const sources = {
    contract: term,
    versions: [versionOf(0, first)],
    payments: [],
    items: [],
    overage: [],
    credits: [],
  };
  const model = { months: Array(24).fill(first), others: new Map() };
  const confirmed = [];
  let [month, entries] = [0, []];
  const post = () => {
    const added = differences(entries, customerPostings([{ ...sources, today: day(month, 20) }]));
    entries = appended(entries, added, { knownAt: 0 });
    return added;
  };
  for (const [i, { what, pick, amount, terms: next }] of steps.entries()) {
    const past = pick % (month + 1);
    const [no, date] = [`N-${i}`, day(past, 18)];
    const entered = { no, contract: 'c', amount };
    post();
    const actions = {
      wait: () => {
        month = Math.min(22, month + 1 + (pick % 4));
      },
      pay: () => {
        sources.payments.push({ ...entered, paidOn: date, allocation: [] });
        model.others.set(no, -amount);
      },
      charge: () => {
        sources.items.push({ ...entered, kind: 'charge', date });
        model.others.set(no, amount + (amount / 100) * model.months[past].taxPct);
      },
      reverse: () => {
        const all = [...sources.payments, ...sources.items];
        const wrong = all[pick % all.length] ?? {};
        wrong.reversedOn = day(month, 20);
        model.others.delete(wrong.no);
      },
      credit: () => {
        sources.credits.push({ id: no, kind: 'credit', currency: 'CNY', date, amount: -amount });
        model.others.set(no, -amount);
      },
      waive: () => model.others.delete(sources.credits.shift()?.id),
      open: () => {
        sources.opening = { paid: amount, moneyOn: date };
        model.others.set('opening', -amount);
      },
      amend: () => {
        const version = versionOf(month + 1, next);
        sources.versions = [...sources.versions.filter(({ since }) => since < version.since), version];
        model.months.fill(next, month + 1);
        expect(post(), 'an amendment for the future posts nothing').toEqual([]);
      },
      confirm: () => {
        if (month < 3) return;
        const days = quarter(pick % Math.floor(month / 3));
        confirmed.push({ ...days, lastEntry: entries.length, signed: balancesOf(entries, days, confirmed) });
      },
    };
    actions[what]();
  }
  month = 30;
  post();
  expect(post(), 'everything is posted once').toEqual([]);
  const fees = model.months.map(({ monthly, taxPct }) => monthly + (monthly / 100) * taxPct);
  return { entries, confirmed, owed: sum([...fees, ...model.others.values()]) };
};

test('confirmed statements never move, each opens the next, and the last closes as the model does', async () => {
  await fc.assert(
    fc.property(terms, fc.array(step, { minLength: 15, maxLength: 30 }), (first, steps) => {
      const { entries, confirmed, owed } = play(first, steps);
      for (const one of confirmed) expect(balancesOf(entries, one, confirmed)).toEqual(one.signed);
      let balance = 0;
      for (let i = 0; i < 8; i += 1) {
        const { opening, closing } = balancesOf(entries, quarter(i), confirmed);
        expect(opening).toBe(balance);
        balance = closing;
      }
      expect([balance, sum(Object.values(ageingOf(entries, day(30, 1))))]).toEqual([owed, owed]);
    }),
    { seed: 20_270_215, numRuns: 30 },
  );
});
