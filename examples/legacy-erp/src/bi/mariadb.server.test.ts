/** Another product: Chinese names, mixed character sets, dates as numbers, and quantities beyond 2^53. */
import { mariadbMissing, mariadbTitle, startMariadb } from '@perennial/connectors/testing/mariadb';
import mysql from 'mysql2/promise';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { mappingOf, siteOn } from './testing/site.ts';

const schema = `
  CREATE TABLE 盘点 (仓 varchar(20) CHARACTER SET gbk, 品号 varchar(20) CHARACTER SET latin1, 日期 int, 账面 bigint unsigned, 实盘 bigint unsigned);
  INSERT INTO 盘点 VALUES ('一号仓', 'a', 20260131, 5, 5), ('一号仓', 'A', 20260201, 5, 4), ('二号仓', 'a', 20260228, 5, 5),
    (NULL, 'b', 20260228, 5, 5), ('二号仓', 'b', 20260301, 5, NULL), ('二号仓', 'b', 20251231, 5, 0);
  CREATE TABLE WIP (op int, at_utc datetime, qty_in bigint, qty_ok bigint);
  INSERT INTO WIP VALUES (10, '2025-12-31 16:00', 9007199254740993, 9007199254740993), (20, '2026-01-05', 10, 8), (20, '2025-12-31 15:59', 10, 0);
  CREATE TABLE closing (at date, value decimal(20,4), cogs double, soon decimal(20,4));
  INSERT INTO closing VALUES ('2026-01-31', 100.1, 0.1, 50), ('2026-02-15', 9999, 0.2, 0), ('2026-02-28', 200.2, 29.7, 20.02);
  CREATE USER reader IDENTIFIED BY 'pw'; GRANT SELECT ON legacy.* TO reader`;

const file = mappingOf(`
product: mini
engine: mariadb
metrics:
  stock-accuracy:
    dimensions: [warehouse, product]
    sql: |
      SELECT STR_TO_DATE(日期, '%Y%m%d') AS Day, 仓 AS warehouse, 品号 AS product, 账面 = 实盘 AS numerator, 1 AS denominator
      FROM \`盘点\` WHERE 日期 >= DATE_FORMAT(:from, '%Y%m%d'); # one row for each count
  first-pass-yield:
    dimensions: [step]
    sql: SELECT CONVERT_TZ(at_utc, '+00:00', '+08:00') AS day, op AS step, qty_ok AS numerator, qty_in AS denominator FROM WIP
  inventory-turns:
    sql: SELECT at AS day, cogs AS numerator, value AS denominator FROM closing
  near-expiry-stock:
    sql: |
      WITH c AS (SELECT * FROM closing WHERE :near_expiry_days = 180)
      SELECT at AS day, soon AS numerator, value AS denominator, NULL AS expired FROM c
`);

describe.skipIf(mariadbMissing)(mariadbTitle('metrics on MariaDB'), () => {
  let [server, site] = [];
  beforeAll(async () => {
    server = await startMariadb();
    const admin = await mysql.createConnection({ uri: server.url(), multipleStatements: true });
    await admin.query(schema);
    await admin.end();
    site = siteOn(server.url().replace(/\/\/.*@/, '//reader:pw@'), Date.parse('2026-06-01'));
  });
  afterAll(() => server.stop());
  const figure = async (metric, by = 'month', filters = {}, period = '2026-01-01..2026-02-28') =>
    (await site.figures(file, period, [{ metric, by }], filters))[0];
  const groupsOf = ({ groups }) => groups.map(({ label, value }) => [label, value]);

  test('groups and filters are exact, whatever the character set', async () => {
    expect(await site.faults(file)).toEqual([]);
    expect(groupsOf(await figure('stock-accuracy', 'warehouse'))).toEqual([
      ['一号仓', 50],
      ['', 100],
      ['二号仓', 100],
    ]);
    expect(groupsOf(await figure('stock-accuracy', 'month', { product: 'a', warehouse: '一号仓' }))).toEqual([
      ['2026-01', 100],
      ['2026-02', null],
    ]);
    expect(await figure('stock-accuracy', 'month', { warehouse: '' })).toMatchObject({ denominator: '1' });
    expect(await figure('stock-accuracy', 'month', {}, '2026-Q1')).toMatchObject({ value: 75, skipped: 1 });
  });

  test('big integers, decimals and month ends', async () => {
    expect(await figure('first-pass-yield')).toMatchObject({ value: 80, numerator: '9007199254741001' });
    expect(await figure('inventory-turns')).toMatchObject({
      numerator: '30',
      denominator: '300.3',
      value: expect.closeTo(((30 / 150.15) * 365) / 59, 5),
    });
    const near = await figure('near-expiry-stock');
    expect([near.value, near.apart, near.groups[0].value]).toEqual([10, undefined, 49.950049]);
  });

  test.each(['BETWEEN :from AND :to', '<= :to', '< :to + INTERVAL 1 DAY'])(
    'a timestamp %s includes the last day',
    async (bound) => {
      const sql = `SELECT at_utc AS day, qty_ok > 0 AS numerator, 1 AS denominator FROM WIP WHERE at_utc ${bound}`;
      const mapping = mappingOf({ product: 'mini', engine: 'mysql', metrics: { 'stock-accuracy': { sql } } });
      expect(
        await site.figures(mapping, '2025-12', [{ metric: 'stock-accuracy', by: 'month' }]),
      ).toMatchObject([{ value: 50 }]);
    },
  );

  test('what the mapping lacks is named, and is not zero', async () => {
    expect(await figure('trace-time')).toMatchObject({ state: 'unmapped', value: null });
    expect(await figure('first-pass-yield', 'product')).toMatchObject({ state: 'noDimension', value: null });
    expect(await figure('first-pass-yield', 'month', { product: 'a' })).toMatchObject({
      ignored: ['product'],
      filters: {},
    });
  });

  test('the trial refuses text that MariaDB would read as 0', async () => {
    const sql = 'SELECT :to AS day, 品号 AS numerator, 1 AS denominator FROM 盘点';
    expect(
      await site.faults(
        mappingOf({ product: 'mini', engine: 'mysql', metrics: { 'stock-accuracy': { sql } } }),
      ),
    ).toEqual([expect.stringContaining('must be a number')]);
  });
});
