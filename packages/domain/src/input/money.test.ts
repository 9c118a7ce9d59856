import { expect, test } from 'vitest';
import { parseMoney } from './money.ts';

const yuan = { currency: 'CNY', scale: 1 };

test.each([
  '120000',
  '12万',
  '12 万元',
  '12W',
  '¥120,000',
  '￥120，000.00',
  'RMB 120 000',
  '120000元/年',
  '12,0000',
  '120.000,00',
  '人民币12万元整',
])('%s is 120,000 yuan', (text) =>
  expect(parseMoney(text, yuan)).toEqual({ currency: 'CNY', amount: 12_000_000 }),
);

test.each([
  ['8.64', 8_640_000],
  ['1.005', 1_005_000],
  ['12万', 12_000_000],
  ['1万2', 1_200_000],
  ['500元', 50_000],
])('%s in a column of 万元', (text, amount) =>
  expect(parseMoney(text, { ...yuan, scale: 1e4 })?.amount).toBe(amount),
);

test('a named currency has its own minor units', () => {
  expect(parseMoney('$5,000', yuan)).toEqual({ currency: 'USD', amount: 500_000 });
  expect(parseMoney('50万日元', yuan)).toEqual({ currency: 'JPY', amount: 500_000 });
});

test.each([
  '',
  '待定',
  '-5',
  '10-12万',
  '120.000',
  '1.2E+05',
  '6万+2万',
  '3万 5万',
  '6000 6000',
  '9999999999999',
])('"%s" is refused', (text) => expect(parseMoney(text, yuan)).toBeUndefined());
