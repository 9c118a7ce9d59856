import { expect, test } from 'vitest';
import { parseAmount } from '../value/amount.ts';
import { explainInYuan } from './explain.ts';

const name = '应收 余额（万元）';
const total = { id: 'owed', title: { zh: name, en: name }, source: { from: '应收', sum: ['余额（万元）'] } };
const explain = (target) =>
  explainInYuan(total, {
    source: parseAmount('14.6156'),
    target: parseAmount(target),
    factor: '10000',
    measured: {},
    rounding: 0,
    otherwise: 'unexplained',
  });

test('a sum in 万元 equals the same sum in yuan, and no other', () => {
  expect(explain('146156.00')).toMatchObject({
    zh: '应收 余额',
    verdict: 'passed',
    differing: 0,
    sum: { source: '146156.00' },
  });
  expect(explain('14.62').verdict).toBe('failed');
});
