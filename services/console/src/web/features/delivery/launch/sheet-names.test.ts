import { expect, test } from 'vitest';
import { storedNames, withNewDates } from './sheet-names.ts';

test('a reused mapping follows the date in a file’s name', () =>
  expect(
    withNewDates(
      'from: 客户_20261231, 物料',
      ['客户_20261231', '物料'],
      ['客户_20270104.csv', '物料(1).csv'],
    ),
  ).toEqual({
    mapping: 'from: 客户_20270104, 物料',
    known: ['客户_20270104', '物料'],
  }));

test.each([
  [
    ['客户(1).xlsx', '物料 - 副本.xlsx'],
    ['客户', '物料'],
    ['客户.xlsx', '物料.xlsx'],
  ],
  [['客户_20270105.csv'], ['客户_20261231'], ['客户_20261231.csv']],
  [['客户地址.xlsx'], ['客户'], ['客户地址.xlsx']],
  [['库存2.xlsx'], ['库存1', '库存2'], ['库存2.xlsx']],
  [['库存1.xlsx', '库存2.xlsx'], ['库存'], ['库存1.xlsx', '库存2.xlsx']],
  [['2.xlsx'], ['1'], ['2.xlsx']],
])('%j beside %j is stored as %j', (files, known, stored) => {
  expect(storedNames(files, known)).toEqual(stored);
});
