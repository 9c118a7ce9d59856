import { dataCsv } from '@perennial/domain/text/csv';
import { expect, test } from 'vitest';
import { biMessages, sumText, valueText } from './messages.ts';
import { queryBody } from './model.ts';
import { readMapping } from './rules/mapping.ts';
import { measuresOf } from './rules/measure.ts';
import { daysOf, lastWholeMonths } from './rules/period.ts';
import { sqlFault, withParameters } from './rules/sql-text.ts';
import { templates } from './rules/templates.ts';
import { nextDelivery } from './rules/timetable.ts';
import { erpMetrics } from './rules.ts';

const quarter = { from: '2026-01-01', to: '2026-03-31' };
const row = (label, numerator, denominator, step = '') => [label, step, numerator, denominator, null, '0'];

test('both parts are summed before they are divided, and a month without a denominator has no value', () => {
  const rows = [row('2026-01', '1', '1'), row('2026-02', '0', '0'), row('2026-03', '0', '99')];
  const { value, groups } = measuresOf(erpMetrics['customer-otif'], 'month', quarter, rows);
  expect([value, groups.map((group) => group.value)]).toEqual([1, [100, null, 0]]);
});

test('sums beyond 2^53 stay exact, and almost all is never 100', () => {
  const rows = [row('a', '9007199254740993.1', '9007199254740993.2'), row('b', '0.2', '0.2')];
  const total = measuresOf(erpMetrics['stock-accuracy'], 'product', quarter, rows);
  expect(total).toMatchObject({ value: 99.999999, numerator: '9007199254740993.3' });
  expect(sumText(total.numerator)).toBe('9,007,199,254,740,993.3');
  expect([99.999999, 0.004, 0, null].map((value) => valueText(biMessages('en'), 'percent', value))).toEqual([
    '99.9%',
    '0.004%',
    '0%',
    '–',
  ]);
});

test('the yields of steps are multiplied, and a count without stock is not zero', () => {
  const steps = [row('2026-01', '90', '100', 'mould'), row('2026-01', '40', '50', 'pack')];
  expect(measuresOf(erpMetrics['first-pass-yield'], 'month', quarter, steps).value).toBe(72);
  const expired = (rows) => measuresOf(erpMetrics['expired-unlocked'], 'month', quarter, rows).value;
  expect([expired([row('2026-02', '4', '9')]), expired([row('2026-03', '0', '9')])]).toEqual([null, 0]);
});

test.each([
  ['last-quarter', '2025-10-01', '2025-12-31'],
  ['last-12-months', '2025-02-01', '2026-01-31'],
  ['2028-02', '2028-02-01', '2028-02-29'],
  ['2026-Q3', '2026-07-01', '2026-09-30'],
  ...['2026-13', '2026-02-30..2026-03-01', '2026-03-02..2026-03-01', 'constructor'].map((period) => [period]),
])('period %s', (period, from?, to?) => {
  expect(daysOf(period, '2026-01-31')).toEqual(from && { from, to });
});

test('a delivery follows the site’s clock through a change to summer time', () => {
  const next = (timetable, after) =>
    new Date(nextDelivery(timetable, 'Europe/Berlin', Date.parse(after))).toISOString();
  expect(next({ every: 'week', day: 1, hour: 8 }, '2026-03-23T07:00:00Z')).toBe('2026-03-30T06:00:00.000Z');
  expect(next({ every: 'month', day: 1, hour: 0 }, '2026-01-31T22:59:00Z')).toBe('2026-01-31T23:00:00.000Z');
});

test.each([
  ['postgresql', 'DELETE FROM lot', 'not DELETE'],
  ['postgresql', 'WITH gone AS (UPDATE lot SET a = 1 RETURNING *) SELECT * FROM gone', 'without UPDATE'],
  ['postgresql', 'SELECT 1 INTO copy', 'without INTO'],
  ['postgresql', 'SELECT 1 FROM lot FOR UPDATE', 'without FOR UPDATE'],
  ['postgresql', 'SELECT 1; SELECT 2', 'more than one statement'],
  ['postgresql', 'SELECT 1) a, (SELECT 2', 'unmatched )'],
  ['postgresql', "SELECT 'a", "unmatched '"],
  ['postgresql', 'SELECT :form', 'Unknown parameter :form'],
  ['postgresql', 'SELECT $1', 'Unknown parameter $1'],
  ['mysql', 'SELECT ?', 'Unknown parameter ?'],
])('%s refuses %s', (engine, sql, cause) => {
  expect(sqlFault(sql, engine)?.message).toContain(cause);
});

test.each([
  [
    'postgresql',
    `-- it's :a\nSELECT ':b;', $x$ :c ' $x$, E'\\':d', "delete from", a::date, j ? 'k' /* :e */, `,
  ],
  ['mysql', "# it's :a\nSELECT '\\':b', `into`, INSERT(a, 1, 2, ':c'), '10:30', "],
])('%s binds nothing in strings, comments and casts', (engine, start) => {
  const sql = `${start}:from; -- the end`;
  expect([sqlFault(sql, engine), withParameters(sql, engine, () => '@')]).toEqual([undefined, `${start}@`]);
});

test('a mapping names a misspelt metric, a foreign dimension and another version', () => {
  const metrics = {
    'stock-acuracy': { sql: 'SELECT 1' },
    'trace-time': { sql: 'SELECT 1', dimensions: ['step'], version: 2 },
  };
  const { faults } = readMapping({ product: 'erp', engine: 'mariadb', metrics });
  expect(faults.map(({ path }) => path).sort()).toEqual([
    '/metrics/stock-acuracy',
    '/metrics/trace-time/dimensions/0',
    '/metrics/trace-time/version',
  ]);
});

test('a target may have a percent sign, and pasted spaces become plain ones outside strings', () => {
  const sql = "SELECT\u00a0'a\u00a0b',\u3000:to";
  const { file } = readMapping({
    product: 'erp',
    engine: 'postgres',
    metrics: { 'stock-accuracy': { sql, target: '99.5%' } },
  });
  expect([file.metrics['stock-accuracy'].target, withParameters(sql, file.engine, () => '@')]).toEqual([
    99.5,
    "SELECT 'a\u00a0b', @",
  ]);
});

test('the templates are valid, and show every metric', () => {
  const charts = Object.values(templates).flatMap(
    (one) => queryBody.parse({ site: 'a', charts: one }).charts,
  );
  expect(new Set(charts.map(({ metric }) => metric))).toEqual(new Set(Object.keys(erpMetrics)));
});

test('CSV keeps negative numbers, and makes formulas inert', () => {
  expect(dataCsv([['-1.5', '-1+1', ' =A1', 'a,"b"']])).toBe(`\ufeff-1.5,'-1+1,'=A1,"a,""b"""\r\n`);
});

test('an amount always has two decimals', () => {
  expect([1200, 1200.5].map((value) => valueText(biMessages('en'), 'amount', value))).toEqual([
    '1,200.00',
    '1,200.50',
  ]);
});

test('a trend compares whole months only', () => {
  const groups = ['2026-10', '2026-11', '2026-12', '2027-01'].map((label) => ({ label }));
  const compared = (from, to) => lastWholeMonths(groups, { from, to }).map(({ label }) => label);
  expect(compared('2026-10-01', '2027-01-08')).toEqual(['2026-11', '2026-12']);
  expect(compared('2026-12-15', '2027-01-31')).toEqual(['2027-01']);
});
