import { openSource } from '@perennial/connectors/database/open-source';
import { stagingArea } from '@perennial/connectors/database/staging/area';
import {
  aBacpac,
  element,
  primaryKey,
  reference,
  table,
} from '@perennial/connectors/database/testing/bacpac';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, expect, test } from 'vitest';
import { goLive } from './testing/go-live.ts';
import { aPostgres, draftedRun } from './testing/target-world.ts';

const server = await startPostgres();
afterAll(() => server.stop());

const migrate = async (url) => {
  const to = await aPostgres(server);
  const run = await draftedRun({ kind: 'bacpac', url }, to);
  await goLive(run);
  return { ...to, run };
};

/** The type, a value as the export stores it, and how PostgreSQL prints it. */
const values = [
  ['bit not null', '0101', 't'],
  ['tinyint not null', 'ff', '255'],
  ['smallint', '020080', '-32768'],
  ['bigint not null', 'ffffffffffffff7f', '9223372036854775807'],
  [
    'decimal(38,10) not null',
    '13260a00ffffffff3f228a097ac4865aa84c3b4b',
    '-9999999999999999999999999999.9999999999',
  ],
  ['numeric(18,6)', '1312060105000000000000000000000000000000', '0.000005'],
  ['money not null', 'b78fffff8720f279', '-12345678901.2345'],
  ['smallmoney', '04ffffffff', '-0.0001'],
  ['real not null', '9a99193e', '0.15'],
  ['float', '08343333333333d33f', '0.30000000000000004'],
  ['date not null', '000000', '0001-01-01'],
  ['datetime not null', '462effffff818b01', '1753-01-01 23:59:59.997'],
  ['smalldatetime', '0425b11103', '2024-02-29 13:05:00'],
  ['time(7) not null', '07c739af6d', '13:05:09.123456'],
  ['datetime2(3)', '08004039af6d80460b', '2024-02-29 13:05:09.12'],
  ['datetime2(7) not null', 'ffbf692ac9dab937', '9999-12-31 23:59:59.999999'],
  ['datetimeoffset(7)', '0a80f026af6d80460be001', '2024-02-29 13:05:09+00'],
  ['uniqueidentifier not null', '1033221100554477668899aabbccddeeff', '00112233-4455-6677-8899-aabbccddeeff'],
  ['char(3) not null', '410031002000', 'A1 '],
  ['nchar(2) not null', '040008543c68', '合格'],
  ['varchar(10)', '0000', ''],
  ['nvarchar(max)', '080000000000000042d8b7dffc5ba17b', '𠮷导管'],
  ['ntext', 'ffffffff', 'NULL'],
  ['xml', '0a00000000000000fffe3c0061002f003e00', '<a/>'],
  ['varbinary(max)', 'ffffffffffffffff', 'NULL'],
  ['image', '0200000000ff', '\\x00ff'],
  ['rowversion not null', '080000000000000007d1', '\\x00000000000007d1'],
  ['hierarchyid', '010000000000000058', '\\x58'],
];

test('every supported type arrives, and the plan declares what is lost', async () => {
  const columns = Object.fromEntries(values.map(([type], i) => [`c${i}`, type]));
  const row = values.map(([, stored]) => stored).join('');
  const { sql, run } = await migrate(aBacpac([table('[dbo].[kinds]', columns)], { 'dbo.kinds': [row] }, 1));
  expect((await sql('SELECT * FROM kinds'))[0].split('|')).toEqual(values.map(([, , printed]) => printed));
  expect(run.text).toContain('lossy:');
  expect(run.text).toContain('not its original offset');
});

test('SQL in staging sees every type unchanged', async () => {
  const columns = Object.fromEntries(values.map(([type], i) => [`C${i}`, type]));
  const row = values.map(([, stored]) => stored).join('');
  const path = aBacpac([table('[Sales].[Kinds]', columns)], { 'Sales.Kinds': [row] }, 1);
  const staging = stagingArea({ connection: 'built-in' }, async () => server.url, {
    tenant: 'test',
    no: 'M-0',
  });
  const source = await openSource({ kind: 'bacpac', connection: 'env:OLD' }, async () => path, [], {
    staging,
  });
  const [staged] = await source.ask('SELECT * FROM Sales.Kinds k WHERE k.C1 > 0', 1, 60_000);
  const unrounded = {
    'time(7) not null': '13:05:09.1234567',
    'datetime2(7) not null': '9999-12-31 23:59:59.9999999',
  };
  expect(staged.map((value) => value ?? 'NULL')).toEqual(
    values.map(([type, , printed]) => unrounded[type] ?? printed),
  );
  expect(await source.count({ table: 'Sales.Kinds', columns: [], key: [], where: 'C6 > 0' })).toBe(0n);
});

test('keys, identities, sequences, defaults and checks work in the new system as in the old', async () => {
  const [lot, line] = ['[库存].[批 次]', '[dbo].[line]'];
  const of = (name) => ({ DefiningTable: [reference(name)] });
  const byDefault = (name, column, sql) =>
    element(
      'SqlDefaultConstraint',
      '',
      { DefaultExpressionScript: sql },
      { ...of(name), ForColumn: [reference(`${name}.[${column}]`)] },
    );
  const check = (sql) => element('SqlCheckConstraint', '', { CheckExpressionScript: sql }, of(lot));
  const model = [
    table(lot, { id: 'int not null identity', twice: 'as ([id]*(2))', state: 'nvarchar(4)' }),
    primaryKey(lot, 'id'),
    byDefault(lot, 'state', "(N'待检')"),
    check("[state]=N'待检' OR [state]='Y' OR [state] like 'L[0-9]'"),
    check('[id]/(2)>(0)'),
    element('SqlSequence', '[dbo].[line_no]', { StartValue: 10, Increment: 10, CurrentValue: 50 }),
    element('SqlSequence', '[dbo].[bill_no]', { StartValue: 1, CurrentValue: 507 }),
    table(line, { no: 'int not null', lot: 'int' }),
    primaryKey(line, 'no'),
    byDefault(line, 'no', '(NEXT VALUE FOR [dbo].[line_no])'),
    element(
      'SqlForeignKeyConstraint',
      '[dbo].[FK_lot]',
      { OnDeleteAction: 1 },
      {
        ...of(line),
        Columns: [reference(`${line}.[lot]`)],
        ForeignTable: [reference(lot)],
        ForeignColumns: [reference(`${lot}.[id]`)],
      },
    ),
  ];
  const data = { '库存.批 次': ['e9030000 0400 79002000'], 'dbo.line': ['0a000000 04e9030000'] };
  const { sql, run } = await migrate(aBacpac(model, data, 2));

  expect(await sql('INSERT INTO 库存."批 次" DEFAULT VALUES; TABLE 库存."批 次"')).toEqual([
    '1001|y ',
    '1003|待检',
  ]);
  await sql(`UPDATE 库存."批 次" SET state = 'l7'`);
  await expect(sql(`UPDATE 库存."批 次" SET state = 'L77'`)).rejects.toThrow('check constraint');
  expect(
    await sql(`INSERT INTO line (lot) VALUES (1003); DELETE FROM 库存."批 次" WHERE id = 1001; TABLE line`),
  ).toEqual(['60|1003']);
  expect(await sql("SELECT nextval('bill_no')")).toEqual(['508']);
  expect(run.text).toContain('[id]/(2)>(0)');
  expect(run.text).toContain('批 次.twice');
});

test.each(['sql_variant', 'vector'])('a column of type %s is refused by name', async (type) => {
  await expect(migrate(aBacpac([table('[dbo].[t]', { v: type })], {}, 0))).rejects.toThrow(
    `t.v has the unsupported type ${type}`,
  );
});

test('an unknown object, and a missing row total, block the plan', async () => {
  const url = aBacpac([table('[dbo].[t]', { id: 'int' }), element('SqlExternalTable', '[dbo].[remote]')], {});
  const found = (
    await (await draftedRun({ kind: 'bacpac', url }, await aPostgres(server))).step('probe')
  ).join();
  expect(found).toContain('remote (SqlExternalTable)');
  expect(found).toContain('row total cannot be checked');
});
