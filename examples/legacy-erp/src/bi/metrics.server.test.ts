import { openSession } from '@perennial/connectors/database/postgres/session';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { erpMetricIds } from '@perennial/features/prevention/bi/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fillOperations } from './fill.ts';
import { operationsOf } from './operations.ts';
import { expectedMetrics } from './testing/expected.ts';
import { demoMapping, mappingOf, siteOn } from './testing/site.ts';

const today = '2026-09-17';
/** Still the 16th in UTC. */
const now = Date.parse(`${today}T01:00:00+08:00`);
const tables = operationsOf({ seed: 16, today: Date.parse(today) / 86_400_000, days: 620 });
const file = mappingOf(demoMapping);
const all = erpMetricIds.map((metric) => ({ metric, by: 'month' }));
let [server, site] = [];
beforeAll(async () => {
  server = await startPostgres(['-c', 'timezone=America/Los_Angeles', '-c', 'jit=off']);
  site = siteOn(await fillOperations(server.url, 'erp', tables), now);
});
afterAll(() => server.stop());

const close = (value) => (value === null ? null : expect.closeTo(value, 5));
const valuesOf = (figures) => Object.fromEntries(figures.map(({ metric, value }) => [metric, value]));
const expected = (query) =>
  Object.fromEntries(
    Object.entries(expectedMetrics(tables, { today, ...query })).map(([id, value]) => [id, close(value)]),
  );

test.each([
  ['last-12-months', '2025-10-01', today, undefined],
  ['2026-Q2', '2026-04-01', '2026-06-30', undefined],
  ['2026-02-10..2026-03-05', '2026-02-10', '2026-03-05', undefined],
  ['this-year', '2026-01-01', today, '凝血检测试剂'],
])('all metrics equal an independent calculation for %s', async (period, from, to, product) => {
  const figures = await site.figures(file, period, all, product && { product });
  expect(valuesOf(figures)).toEqual(expected({ from, to, product }));
  expect(figures.filter(({ skipped }) => skipped > 0)).toEqual([]);
});

test('each month and each product equals the calculation for it alone', async () => {
  const months = await site.figures(file, 'this-year', all);
  // The data has something to find for every metric.
  expect(months.filter(({ groups }) => new Set(groups.map(({ value }) => value)).size < 2)).toEqual([]);
  const pick = (figures, label) =>
    valuesOf(
      figures.map(({ metric, groups }) => ({
        metric,
        value: groups.find((one) => one.label === label)?.value ?? null,
      })),
    );
  expect(pick(months, '2026-05')).toEqual(expected({ from: '2026-05-01', to: '2026-05-31' }));
  const byProduct = all.filter(({ metric }) => file.metrics[metric].dimensions.includes('product'));
  const products = await site.figures(
    file,
    'this-year',
    byProduct.map((one) => ({ ...one, by: 'product' })),
  );
  const {
    'capa-on-time': _,
    'valid-licences': __,
    ...rest
  } = expected({ from: '2026-01-01', to: today, product: '血糖试纸' });
  expect(pick(products, '血糖试纸')).toEqual(rest);
});

test('a period without rows has no data, and a filter is only ever a value', async () => {
  const before = await site.figures(file, '2019', all.slice(0, -1));
  const odd = await site.figures(file, '2026', all.slice(0, 3), { product: "x' OR '1'='1" });
  expect(new Set([...before, ...odd].map(({ state, value }) => `${state} ${value}`))).toEqual(
    new Set(['noData null']),
  );
});

const single = (sql, more = {}, dimensions = []) =>
  mappingOf({
    product: 'erp',
    engine: 'postgresql',
    ...more,
    metrics: { 'stock-accuracy': { sql, dimensions } },
  });
const accuracy = async (mapping, by = 'month') =>
  (await site.figures(mapping, '2026', [{ metric: 'stock-accuracy', by }]))[0];

test('too many groups and a slow query give no figure at all', async () => {
  const many = single(
    'SELECT :to AS day, n AS product, 1 AS numerator, 1 AS denominator FROM generate_series(1, 5001) n',
    {},
    ['product'],
  );
  expect(await accuracy(many, 'product')).toMatchObject({ state: 'truncated', value: null, groups: [] });
  expect(await accuracy(many)).toMatchObject({ state: 'ok', denominator: '5001' });
  const slow = single('SELECT :to AS day, 1 AS numerator, 1 AS denominator FROM pg_sleep(30)', {
    timeoutSeconds: 1,
  });
  expect(await accuracy(slow)).toMatchObject({ state: 'timeout', value: null });
});

test('an instant counts on the site’s day, and rows with NULLs count in neither sum', async () => {
  const sql = `SELECT * FROM (VALUES (timestamptz '2025-12-31 16:00Z', 1, 2), ('2025-12-31 15:59Z', 5, 5),
    ('2026-03-01Z', NULL, 7), (NULL, 1, 1)) t (day, numerator, denominator)`;
  expect(await accuracy(single(sql))).toMatchObject({ value: 50, skipped: 2 });
  expect(
    await accuracy(single("SELECT :to AS day, numeric 'NaN' AS numerator, 1 AS denominator")),
  ).toMatchObject({ state: 'failed', value: null });
});

test('the shipped mapping passes its trial', async () => {
  expect(await site.faults(file)).toEqual([]);
});

test.each([
  [
    'SELECT :to AS day, 1 AS numerator, 1 AS total',
    'lacks the columns denominator. It returns day, numerator, total',
  ],
  ['SELECT :to AS day, true AS numerator, 1 AS denominator', 'numerator must be a number, but holds “t”'],
  ['SELECT 20260101 AS day, 1 AS numerator, 1 AS denominator', 'day must be a date'],
  ['SELECT :to AS day, 2 AS numerator, 1 AS denominator', 'The result is 200%'],
  ['SELECT * FROM stock_counts', 'relation "stock_counts" does not exist'],
  ["SELECT :to AS day, nextval('lot_use_id_seq') AS numerator, 1 AS denominator", 'failed at site plant'],
])('the trial refuses %s', async (sql, cause) => {
  expect(await site.faults(single(sql))).toEqual([expect.stringContaining(cause)]);
});

test('a role that can write is refused, and a session that the server has ended is not reused', async () => {
  const one = single('SELECT :to AS day, 1 AS numerator, 1 AS denominator');
  expect(await siteOn(server.url, now).faults(one)).toEqual([
    expect.stringContaining('Use a role that can only read'),
  ]);
  await accuracy(one);
  const admin = await openSession({ connectionString: server.url, name: 'test' });
  const kept = "FROM pg_stat_activity WHERE usename = 'erp_reader' AND state = 'idle'";
  const { rows } = await admin.query(`SELECT pg_terminate_backend(pid, 30000) ${kept}`);
  await admin.end();
  expect([rows.length > 0, (await accuracy(one)).value]).toEqual([true, 100]);
});
