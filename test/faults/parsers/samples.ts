import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { aBacpac, primaryKey, table } from '@perennial/connectors/database/testing/bacpac';
import { rootOf } from '@perennial/devstack/here';
import { xlsxOf } from '@perennial/tabular/testing/workbook';

const ownFiles = (pattern: string): Buffer[] =>
  globSync(join(rootOf(), 'packages/features/src', pattern))
    .sort()
    .map((path) => readFileSync(path));

const texts = (...all: string[]): Buffer[] => all.map((text) => Buffer.from(text));

const workbooks = (): Uint8Array[] => [
  ...ownFiles('customers/register/workbook/testing/*.xlsx'),
  xlsxOf({
    strings: ['客户名称', '开始日期', '年费', '瑞康', '合计']
      .map((text) => `<si><t>${text}</t></si>`)
      .join(''),
    styles: `<numFmts><numFmt numFmtId="164" formatCode="#,##0.00;[Red](0)"/><numFmt numFmtId="165" formatCode="000000"/></numFmts>
      <cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs>`,
    sheets: {
      台账: `<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c><c r="C1" t="s"><v>2</v></c></row>
        <row r="2"><c r="A2" t="s"><v>3</v></c><c r="B2" s="1"><v>46023</v></c><c r="C2" s="2"><f>2*600</f><v>1200</v></c></row>
        <row r="3"><c r="B3" t="d"><v>2026-03-01T08:00:00</v></c><c r="C3" s="3"><v>35</v></c></row>
        <row r="4" hidden="1"><c r="A4" t="s"><v>4</v></c><c r="B4" t="b"><v>1</v></c><c r="C4"><v>1235</v></c></row>`,
    },
    layout: '<cols><col min="4" max="5" hidden="1"/></cols><mergeCells><mergeCell ref="A2:A3"/></mergeCells>',
  }),
];

const ledger =
  '台账\r\n客户名称,开始日期,年费\r\n"瑞康, ""一厂""\n二厂",2026/3/1,"1,200.00"\r\n安泰,2026-12-31,35\r\n合计,,1235\r\n';

const textTables = (): Buffer[] => [
  ...texts(ledger, `\uFEFFsep=;\n${ledger.replaceAll(',', ';')}`),
  Buffer.from(`\uFEFF${ledger.replaceAll(',', '\t')}`, 'utf16le'),
];

const row = {
  'int not null identity': '07000000',
  'numeric(18,6)': '1312060105000000000000000000000000000000',
  'date not null': '80460b',
  'smalldatetime': '0425b11103',
  'datetime2(3)': '08004039af6d80460b',
  'datetimeoffset(7)': '0a80f026af6d80460be001',
  'float': '08343333333333d33f',
  'nchar(2) not null': '040008543c68',
  'nvarchar(max)': '080000000000000042d8b7dffc5ba17b',
  'image': '0200000000ff',
};

const bacpac = (): Buffer => {
  const columns = Object.fromEntries(Object.keys(row).map((type, i) => [`c${i}`, type]));
  const hex = Object.values(row).join('');
  const model = [table('[dbo].[t]', columns), primaryKey('[dbo].[t]', 'c0')];
  return readFileSync(aBacpac(model, { 'dbo.t': [hex, hex, hex] }, 3));
};

/** Each must be called inside a test. */
export const samples = {
  'Excel in an import': workbooks,
  'CSV in an import': textTables,
  'Excel in a migration': workbooks,
  'CSV in a migration': textTables,
  'a .bacpac file': () => [bacpac()],
  'a query result': () =>
    texts(
      'lot    name     qty\r\n------ -------- ------\r\n007    导管     20.00\r\nA-2    Tube     .50\r\n\r\n(2 rows affected)\r\n\r\nCompletion time: 2026-03-01T10:00:00.1234567+08:00\r\n',
      "Changed database context to 'erp'.\nlot,name,qty\n---,----,---\n007,导管,20.00\n\n(1 行受影响)\n",
      'lot\tmade\tqty\n007\t2026-03-01 10:00:00.000\tNULL\n"A""2"\t2026-03-02 10:00:00.000\t1,200.5\n',
    ),
  'a mail': () => ownFiles('desk/email/api/testing/*.eml'),
  'SQL': () =>
    texts(
      `SELECT b.name, sum(i.amount) AS owed /* by /* one */ buyer */ FROM invoice i LEFT JOIN buyer b ON b.id = i.buyer
       WHERE i.amount > 0 AND b.name <> 'it''s' -- not paid\n GROUP BY b.name HAVING count(*) > 1`,
      'SELECT * FROM (SELECT `id`, "amount" FROM invoice WHERE buyer IN (SELECT id FROM buyer)) t UNION ALL SELECT 1, $a$2$a$;',
    ),
};
