/** The text that is sent for these types must be the text that PostgreSQL prints back. */
import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { arrayItems, arrayText } from '@perennial/domain/delivery/migration/value/array';
import { canonicalOf } from '@perennial/domain/delivery/migration/value/canonical';
import { amountOf } from '@perennial/domain/delivery/migration/value/money';
import { Trace } from '@perennial/domain/delivery/migration/value/trace';
import type pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startPostgres, type TestPostgres } from '../../testing/postgres.ts';
import { openSession, textRows } from '../postgres/session.ts';

let server: TestPostgres;
let client: pg.Client;
beforeAll(async () => {
  server = await startPostgres();
  client = await openSession({ connectionString: server.url, name: 'test' });
});
afterAll(async () => {
  await client.end();
  await server.stop();
});

const columnOf = (type: string, more: Partial<ColumnInfo> = {}): ColumnInfo => ({
  name: 'a',
  type,
  kind: type === 'money' ? 'decimal' : 'other',
  nullable: true,
  hasDefault: false,
  generated: false,
  ...more,
});
const sent = (column: ColumnInfo, text: string) =>
  canonicalOf(column, { clock: undefined, lossy: false })(text, new Trace());
const printed = async (type: string, value: unknown) =>
  (await textRows(client, `SELECT $1::${type}`, [value]))[0]?.[0];

/** Every pattern of zero and non-zero groups. */
const addresses = ['1', 'FFFF'].flatMap((group) =>
  Array.from({ length: 256 }, (_, bits) =>
    Array.from({ length: 8 }, (_, i) => ((bits >> i) & 1 ? group : '00')).join(':'),
  ),
);

test.each([
  ['inet', [...addresses, '::1.2.3.4', '::FFFF:1.2.3.4/128', '1::/64', '010.1.1.1/32', '10.1.1.1/8']],
  ['cidr', ['10.1.1.1', '10.0.0.0/8', '2001:DB8::/32']],
  ['macaddr', ['08-00-2B-01-02-03', '0800.2b01.0203']],
  ['point', ['(1.50, -0)', '1e15,1e-5']],
  ['money', ['0', '-0.5', '999', '1000', '-92233720368547758.08']],
])('%s', async (type, texts) => {
  for (const text of texts) expect(sent(columnOf(type), text), text).toBe(await printed(type, text));
});

test('arrays, in both directions', async () => {
  const items = ['a', '', 'NULL', 'dark blue', 'a"b', 'c\\', '{', '红', "it's", '\n'];
  expect(arrayText(items)).toBe(await printed('text[]', items));
  expect([arrayItems(arrayText(items)), arrayItems('{a,NULL}'), arrayItems('{{a}}')]).toEqual([
    items,
    undefined,
    undefined,
  ]);
});

test.each([
  [['1.234.567,00 €', '-1.234.567,00 €'], '-1234.50', '-1.234,50 €'],
  [['￥1,234,567', '￥-1,234,567'], '1000', '￥1,000'],
])('money follows the format of %j', (moneySamples, number, text) => {
  const column = columnOf('money', { moneySamples });
  expect([sent(column, number), amountOf(column)(text), sent(column, '0.001')]).toEqual([text, number, null]);
});

test('a point with an SRID is refused unless the plan accepts the loss', () => {
  expect(sent(columnOf('point'), `\\xe61000000101000000${'0'.repeat(32)}`)).toBeNull();
});
