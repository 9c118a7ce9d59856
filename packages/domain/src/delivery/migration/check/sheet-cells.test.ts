import { expect, test } from 'vitest';
import { draftPlan } from '../draft/draft.ts';
import { mapperOf } from '../row/mapper.ts';
import { col, schema, table } from '../testing/schemas.ts';
import { sheetReaderFor } from '../value/sheet-cell.ts';
import { checkPlan } from './check.ts';

const target = schema([table('debt', [col('code', 'text'), col('amount', 'decimal(18,2)')])]);

const drafted = (facts) => {
  const sheet = { summaryRows: [], wrongTotals: [], merged: [], codes: [], ...facts };
  const from = table('debt', [col('code', 'text'), col('amount', 'text')], { sheet });
  const source = { ...schema([from]), engine: 'files' };
  const { plan } = draftPlan(source, target, { loadOnly: true });
  const errors = () =>
    checkPlan(plan, source, target, {}).flatMap(({ level, code, message }) =>
      level === 'error' && code === 'sheet' ? message : [],
    );
  const how = { source: from, targets: target.tables, engine: 'files', isVersion3: true };
  return { plan, errors, load: (...row) => mapperOf({ table: plan.tables[0], ...how }).map(row).row };
};

const doubt = (kind) => ({ doubts: [{ kind, column: 'code', letter: 'A', rows: [7], example: 'A100' }] });

test('the draft converts an amount in 万元, and a plan without a factor is refused', () => {
  const { plan, errors, load } = drafted({ units: [{ column: 'amount', factor: '10000', isMoney: true }] });
  expect(errors()).toEqual([]);
  expect(['1.5', '1,200', '3.9200000000000004'].map((text) => load('A', text)[1])).toEqual([
    '15000.00',
    '12000000.00',
    '39200.00',
  ]);
  plan.tables[0].columns[1].value = { from: 'amount' };
  expect(errors()).toEqual([expect.stringContaining('units of 10000')]);
});

test('the draft trims codes, and a plan that does not is refused', () => {
  const { plan, errors } = drafted(doubt('spaces'));
  expect([errors(), plan.source.sheets.debt.spaces]).toEqual([[], 'trim']);
  delete plan.source.sheets.debt.spaces;
  expect(errors()).toEqual([expect.stringContaining('A7')]);
});

test.each(['cut', 'struck', 'uncalculated', 'font', 'scale', 'currency'])(
  'the doubt %s stops the run',
  (kind) => expect(drafted(doubt(kind)).errors()).toEqual([expect.stringContaining('A7')]),
);

test('one setting settles the struck rows', () => {
  const { plan, errors } = drafted(doubt('struck'));
  plan.source.sheets.debt.struck = 'omit';
  expect(errors()).toEqual([]);
});

test.each(['250.00-', '−250.00', '(250)'])('%s is negative', (text) =>
  expect(Number(drafted({}).load('A', text)[1])).toBe(-250),
);

test.each([
  ['date', 'date', '20290101', '2029-01-01'],
  ['integer', 'smallint', '√', '1'],
  ['boolean', 'boolean', '否', '0'],
  ['integer', 'integer', '×', '×'],
])('for a %s column (%s), %s is read as %s', (kind, type, text, value) =>
  expect(sheetReaderFor({ kind, type })(text)).toBe(value),
);
