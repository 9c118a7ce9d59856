/** MySQL's and MariaDB's data types, with extreme values. Source: both reference manuals, "Data Types". */

export type MysqlType = {
  sql: string;
  /** Distinct under every collation. */
  values: string[];
  /** SQL for MySQL and for PostgreSQL that prints the column `$` alike. */
  print: [string, string];
  family?: 'number' | 'text' | 'date';
  isKey?: boolean;
};

const plain: MysqlType['print'] = ['CONVERT($ USING utf8mb4)', '$'];
const number: MysqlType['print'] = ['CAST($ AS DECIMAL(65, 12))', '$::numeric(65, 12)'];
const hex: MysqlType['print'] = ['LOWER(HEX($))', "encode($, 'hex')"];
const moment: MysqlType['print'] = [
  "DATE_FORMAT($, '%Y-%m-%d %T.%f')",
  "to_char($, 'YYYY-MM-DD HH24:MI:SS.US')",
];
const quoted = (...texts: string[]): string[] => texts.map((text) => `'${text}'`);

const integers = Object.entries({
  tinyint: 8n,
  smallint: 16n,
  mediumint: 24n,
  int: 32n,
  bigint: 64n,
}).flatMap(([name, bits]) =>
  ['', ' unsigned', '(4) zerofill'].map((attribute): MysqlType => {
    const limits = attribute ? [0n, 2n ** bits - 1n] : [-(2n ** (bits - 1n)), 2n ** (bits - 1n) - 1n];
    return {
      sql: name + attribute,
      values: ['7', '1', ...limits.map(String)],
      print: number,
      family: 'number',
      isKey: true,
    };
  }),
);

const texts = (isMariadb: boolean): MysqlType[] => {
  const own = isMariadb
    ? ['utf8mb4_nopad_bin', 'utf8mb4_uca1400_ai_ci']
    : ['utf8mb4_0900_ai_ci', 'utf8mb4_0900_as_cs', 'gb18030_chinese_ci'];
  const collations = [
    ...own,
    'utf8mb4_general_ci',
    'utf8mb4_bin',
    'utf8mb3_unicode_ci',
    'gbk_chinese_ci',
    'big5_chinese_ci',
    'utf16_general_ci',
    'latin1_swedish_ci',
  ];
  return collations.flatMap((collation) =>
    ['char(12)', 'varchar(12)', 'text'].map(
      (type): MysqlType => ({
        sql: `${type} COLLATE ${collation}`,
        values: quoted('y', collation.startsWith('latin1') ? 'Käse €' : '合格', "It''s\\t\\\\n ", ''),
        print: plain,
        family: 'text',
        isKey: type !== 'text',
      }),
    ),
  );
};

const decimals: MysqlType[] = [
  {
    sql: 'decimal(8,2)',
    values: ['2.50', '0', '-0.01', '999999.99'],
    print: number,
    family: 'number',
    isKey: true,
  },
  {
    sql: 'numeric(40,12) unsigned',
    values: ['0.000000000001', '0', '2.5', '9'.repeat(28)],
    print: number,
    family: 'number',
  },
  {
    sql: 'decimal(6,2) zerofill',
    values: ['1.5', '0', '7', '9999.99'],
    print: number,
    family: 'number',
    isKey: true,
  },
  ...['float', 'float(7,3)', 'float(30)', 'double', 'double(9,3) zerofill', 'real'].map(
    (sql): MysqlType => ({ sql, values: ['2.5', '0', '0.125', '1024.5'], print: number, family: 'number' }),
  ),
];

const times: MysqlType[] = [
  {
    sql: 'date',
    values: quoted('2024-02-29', '1582-10-10', '1000-01-01', '9999-12-31'),
    print: plain,
    family: 'date',
    isKey: true,
  },
  ...['datetime', 'datetime(6)', 'timestamp(3)'].map(
    (sql): MysqlType => ({
      sql,
      values: quoted(
        '2024-01-31 12:00:00.125',
        '1991-04-14 02:30:00',
        '1970-01-01 00:00:01',
        '2038-01-19 03:14:07',
      ),
      print: moment,
      isKey: true,
      ...(sql.startsWith('date') && { family: 'date' }),
    }),
  ),
  {
    sql: 'time(2)',
    values: quoted('-838:59:59', '24:00:00', '00:00:00', '-00:00:00.25'),
    print: ['CAST(TIME_TO_SEC($) AS SIGNED)', 'extract(epoch FROM $)::int'],
    isKey: true,
  },
  { sql: 'year', values: ['2024', '0', '1901', '2155'], print: number, isKey: true },
];

const others: MysqlType[] = [
  ...['bool', 'bit'].map((sql): MysqlType => ({ sql, values: ['1', '0'], print: ['$ + 0', '$::int'] })),
  { sql: 'bit(12)', values: ["b'101'", '0', '1', '4095'], print: ['$ + 0', '$::int'], isKey: true },
  ...['binary(4)', 'varbinary(4)', 'mediumblob'].map(
    (sql): MysqlType => ({
      sql,
      values: ["x'00ff'", "x'5c27'", "''", "x'41200a00'"],
      print: hex,
      isKey: sql.includes('binary'),
    }),
  ),
  {
    sql: "enum('z', '合格', 'a,''b', '2', 'c\\\\d')",
    values: quoted('合格', "a,''b", 'c\\\\d', '2'),
    print: plain,
    isKey: true,
  },
  {
    sql: "set('z', '红', 'NULL', 'a \"b')",
    values: quoted('z,红', '', 'NULL', 'a "b'),
    print: ['$', "array_to_string($, ',')"],
  },
  { sql: 'json', values: quoted('{"a": [1.5, "无"]}', 'null', '18446744073709551615', '""'), print: plain },
  {
    sql: 'point',
    values: ['point(1.5, -2)', 'point(0, 0)'],
    print: ["CONCAT('(', ST_X($), ',', ST_Y($), ')')", '$'],
  },
  { sql: 'geometry', values: ['point(1, 2)', 'linestring(point(0, 0), point(1, 1))'], print: hex },
];

const ofMariadb: MysqlType[] = [
  {
    sql: 'uuid',
    values: quoted(...[...'091f'].map((digit) => `${digit}23e4567-e89b-12d3-a456-426655440000`)),
    print: plain,
    isKey: true,
  },
  { sql: 'inet6', values: quoted('::1', '::', '2001:db8::1', '::ffff:1.2.3.4'), print: plain, isKey: true },
  { sql: 'varchar(200) COMPRESSED', values: quoted('x'.repeat(200), '无'), print: plain },
];

/** In groups, so that a random choice is not mostly text. */
export const mysqlTypes = (isMariadb: boolean): MysqlType[][] => [
  integers,
  texts(isMariadb),
  decimals,
  times,
  isMariadb ? [...others, ...ofMariadb] : others,
];
