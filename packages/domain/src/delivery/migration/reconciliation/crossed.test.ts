import { expect, test } from 'vitest';
import { amountColumnsOf } from './amount-columns.ts';
import { crossedPairs } from './crossed.ts';

const schemaOf = (names) => ({
  engine: 'postgres',
  tables: [{ name: 't', primaryKey: [], columns: names.map((name) => ({ name, kind: 'decimal' })) }],
});

const crossed = (pairs, allow) => {
  const columns = Object.entries(pairs).map(([from, to]) => ({ to, value: { from } }));
  const entry = { name: 't', from: 't', to: 't', columns, allow };
  const sides = { source: schemaOf(Object.keys(pairs)), target: schemaOf(Object.values(pairs)) };
  return crossedPairs(entry, amountColumnsOf({ plan: { tables: [entry] }, ...sides }, entry));
};

test.each([
  [{ payable: 'receivable', receivable: 'payable' }, 'payable → receivable, receivable → payable'],
  [{ 应收余额: 'begin_need_pay' }, '应收余额 → begin_need_pay'],
  [{ 数量: 'amount', 金额: 'qty' }, '数量 → amount, 金额 → qty'],
  [{ 应收余额: 'begin_need_get', 数量: 'qty', 金额: 'amount' }, ''],
  [{ 应收应付余额: 'payable', debit: 'debit_less_credit' }, ''],
])('the mapping %j crosses "%s"', (pairs, expected) => {
  expect(crossed(pairs)).toBe(expected);
});

test('a reason in the plan allows it', () => {
  expect(crossed({ payable: 'receivable' }, { crossed: 'The other company’s books' })).toBe('');
});
