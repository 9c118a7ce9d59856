import { expect, test } from 'vitest';
import { amountText, parseDisplayedAmount, parseSum } from './amount.ts';

const textOf = (amount) => amount && amountText(amount);

test.each([
  ['-1,200.50', '-1200.50'],
  ['￥1,200', '1200'],
  ['（300）', '-300'],
  ['300-', '-300'],
  ['3,14', undefined],
  ['1 2', undefined],
  ['(3', undefined],
  ['-', undefined],
])('the displayed amount %s is %s', (text, amount) =>
  expect(textOf(parseDisplayedAmount(text))).toBe(amount),
);

test.each([
  ['7476.299999999999', '7476.3'],
  ['-0.30000000000000004', '-0.3'],
  ['1.8189894035458565e-12', '0'],
  ['1200.00000001', '1200.00000001'],
  ['12345678901234.01', '12345678901234.01'],
])('the sum %s is %s', (text, amount) => expect(textOf(parseSum(text))).toBe(amount));
