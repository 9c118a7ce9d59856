/** A customer's exported sheets, the new ERP's MySQL schema with its installer's rows, and the vendor's mapping. */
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

export const customers = (owed: number) =>
  workbook(
    '客户',
    [
      ['客户余额表'],
      ['客户编码', '客户名称', '状态', '期初应收'],
      ['001', '市第一医院', '正常', `${owed}`],
      ['002', '合计医疗', '正常', '800.5'],
      ['003', '城东诊所', '停用', '300'],
      ['合计', null, null, `${owed + 1100.5}`],
    ],
    ['A1:D1'],
  );

export const stock = (hasSecondWarehouse: boolean) =>
  workbook(
    '期初库存',
    [
      ['批次库存表'],
      ['仓库', '物料编码', '批号', '期末结存'],
      [null, null, null, '数量', '金额'],
      ['成品仓', '01.001', '2601', '100', '1250'],
      [null, '01.001', '2602', '60', '750'],
      ...(hasSecondWarehouse ? [['原料仓', '01.002', '2603', '40', '99.9']] : []),
      ['合计', null, null, ...(hasSecondWarehouse ? ['200', '2099.9'] : ['160', '2000'])],
      ['制表人：王芳'],
    ],
    ['A1:E1', 'A2:A3', 'B2:B3', 'C2:C3', 'D2:E2', 'A4:A5'],
  );

export const schema = [
  'CREATE TABLE unit (id int AUTO_INCREMENT PRIMARY KEY, name varchar(10) NOT NULL UNIQUE)',
  "INSERT INTO unit (name) VALUES ('支'), ('盒')",
  'CREATE TABLE material (id bigint AUTO_INCREMENT PRIMARY KEY, code varchar(20) NOT NULL UNIQUE, name varchar(50), unit_id int)',
  `CREATE TABLE partner (id bigint AUTO_INCREMENT PRIMARY KEY, code varchar(20) UNIQUE, name varchar(50), owed decimal(14,2),
     created timestamp DEFAULT CURRENT_TIMESTAMP)`,
  "INSERT INTO partner (code, name, owed) VALUES ('0', '零售客户', 7)",
  `CREATE TABLE stock (id bigint AUTO_INCREMENT PRIMARY KEY, warehouse varchar(20) NOT NULL, material_id bigint NOT NULL,
     lot varchar(20), qty decimal(14,3), amount decimal(14,2), FOREIGN KEY (material_id) REFERENCES material (id))`,
];

export const mapping = `
name: 期初数据
tables:
  - name: materials
    from: 物料
    to: material
    columns:
      - { to: id, value: { newId: [{ from: 物料编码 }] } }
      - { to: code, value: { from: 物料编码 } }
      - { to: name, value: { from: 物料名称 } }
      - { to: unit_id, value: { targetLookup: { table: unit, by: [name], key: [{ from: 单位 }], value: id } } }
  - name: customers
    from: 客户
    where: 状态 = '正常'
    to: partner
    columns:
      - { to: id, value: { newId: [{ from: 客户编码 }] } }
      - { to: code, value: { from: 客户编码 } }
      - { to: name, value: { from: 客户名称 } }
      - { to: owed, value: { from: 期初应收 } }
  - name: stock
    from: 期初库存
    to: stock
    columns:
      - { to: id, value: { newId: [{ from: 仓库 }, { from: 物料编码 }, { from: 批号 }] } }
      - { to: warehouse, value: { from: 仓库 } }
      - { to: material_id, value: { idOf: { table: materials, key: [{ from: 物料编码 }] } } }
      - { to: lot, value: { from: 批号 } }
      - { to: qty, value: { from: 数量 } }
      - { to: amount, value: { from: 金额 } }
`;
