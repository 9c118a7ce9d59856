/** A customer's exported sheets, and the new ERP's MySQL schema with its installer's rows. */
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';

const workbook = (name: string, rows: (string | null)[][], merged: string[]) => {
  const layout = `<mergeCells>${merged.map((ref) => `<mergeCell ref="${ref}"/>`).join('')}</mergeCells>`;
  return {
    name: `${name}.xlsx`,
    mimeType: 'application/octet-stream',
    buffer: Buffer.from(xlsxOf({ sheets: { [name]: sheetOf(rows) }, layout })),
  };
};

export const materials = workbook(
  '物料',
  [['物料清单'], ['物料编码', '物料名称', '单位'], ['01.001', '导管', '支'], ['01.002', '导丝', '盒']],
  ['A1:C1'],
);

export const customers = workbook(
  '客户',
  [
    ['客户档案'],
    ['客户编码', '客户名称', '业务员'],
    ['001', '市第一医院', '王芳'],
    ['002', '合计医疗', '王芳'],
    ['003', '城东诊所', '李强'],
  ],
  ['A1:C1'],
);

/** A file in GBK, as Excel saves it: its header is 客户编码,单号,余额. */
export const receivables = (owed: number, name = '应收余额.csv') => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.concat([
    Buffer.from('bfcdbba7b1e0c2eb2cb5a5bac52cd3e0b6ee', 'hex'),
    Buffer.from(`\r\n001,XS-1,"${owed.toLocaleString('en')}"\r\n002,XS-2,800.50\r\n001,XS-3,300\r\n`),
  ]),
});

/** `item`: of the second warehouse, if the export has that. */
export const stock = (item?: string) =>
  workbook(
    '期初库存',
    [
      ['批次库存表'],
      ['仓库', '物料编码', '批号', '期末结存'],
      [null, null, null, '数量', '金额'],
      ['成品仓', '01.001', '2601', '100', '1250'],
      [null, '01.001', '2602', '60', '750'],
      ...(item ? [['原料仓', item, '2603', '40', '99.9']] : []),
      ['合计', null, null, ...(item ? ['200', '2099.9'] : ['160', '2000'])],
      ['制表人：王芳'],
    ],
    ['A1:E1', 'A2:A3', 'B2:B3', 'C2:C3', 'D2:E2', 'A4:A5'],
  );

const id = 'id bigint AUTO_INCREMENT PRIMARY KEY';

/** Like many ERPs, it declares no foreign keys, and names its columns in comments. */
export const schema = [
  `CREATE TABLE erp_unit (${id}, name varchar(10) NOT NULL UNIQUE)`,
  "INSERT INTO erp_unit (name) VALUES ('支'), ('盒')",
  `CREATE TABLE erp_depot (${id}, name varchar(20))`,
  "INSERT INTO erp_depot (name) VALUES ('原料仓'), ('成品仓')",
  `CREATE TABLE erp_goods (${id}, code varchar(20) NOT NULL UNIQUE, name varchar(50), unit_id bigint) COMMENT '产品'`,
  `CREATE TABLE erp_partner (${id}, bm varchar(20) COMMENT '客户编码', mc varchar(50) COMMENT '客户名称',
     owed decimal(14,2) COMMENT '期初应收', kind varchar(4) NOT NULL, created timestamp DEFAULT CURRENT_TIMESTAMP) COMMENT '往来单位'`,
  "INSERT INTO erp_partner (bm, mc, owed, kind) VALUES ('0', '零售客户', 7, '客户')",
  `CREATE TABLE erp_bill (${id}, number varchar(30) NOT NULL, total decimal(14,2)) COMMENT '单据主表'`,
  `CREATE TABLE erp_bill_row (${id}, header_id bigint NOT NULL, goods_id bigint NOT NULL, depot_id bigint, lot varchar(20),
     qty decimal(14,3), amount decimal(14,2)) COMMENT '单据子表'`,
  `CREATE TABLE erp_on_hand (${id}, goods_id bigint, qty decimal(14,3)) COMMENT '当前库存'`,
];
