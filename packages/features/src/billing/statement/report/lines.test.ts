import { expect, test } from 'vitest';
import { byAge } from '../rules/ageing.ts';
import { feePostings } from '../rules/fees.ts';
import { amountColumns, balanceLines } from './ageing.ts';
import { itemText } from './lines.ts';

test('the difference after an amendment is a fee adjustment, and a dated share is not', () => {
  const paymentSchedule = ['2026-01-10', '2026-03-01'].map((on) => ({ on, milliPct: 50_000 }));
  const version = (since, amount) => ({
    since,
    contract: {
      id: 'c',
      from: '2026-01-01',
      to: '2026-12-31',
      timeZone: 'Asia/Shanghai',
      paymentSchedule,
      annualFee: { currency: 'CNY', amount },
    },
  });
  const postings = feePostings([version('2026-01-01', 1_200), version('2026-07-01', 2_400)], '2026-12-31');
  expect(postings.map((one) => itemText(one, 'zh-CN').startsWith('服务费调整'))).toEqual([
    false,
    false,
    true,
  ]);
});

test.each([
  [{ balance: -1_500, prepaid: 1_500 }, ['预收款 1500']],
  [{ unpaid: 38_000, notYetDue: 38_000 }, ['未收款合计 38000', '其中：未到期 38000']],
  [{}, ['未收款合计 0']],
])('a customer’s total for %j reads as in the receivables', (given, expected) => {
  const lines = balanceLines({ balance: 0, unpaid: 0, prepaid: 0, ...given }, 'zh-CN');
  expect(lines.map(({ label, amount }) => `${label} ${amount}`)).toEqual(expected);
});

test('a prepayment has its own column in the receivables, and is no negative debt', () => {
  const ageing = { ...byAge(() => 0), inCredit: -1_500 };
  const row = {
    balance: -1_500,
    unpaid: 0,
    overdue: 0,
    notYetDue: 0,
    unconfirmed: 0,
    prepaid: 1_500,
    ageing,
  };
  const filled = amountColumns('zh-CN').filter(({ amountOf }) => amountOf(row) !== 0);
  expect(filled.map(({ heading, amountOf }) => [heading, amountOf(row)])).toEqual([['预收款', 1_500]]);
});
