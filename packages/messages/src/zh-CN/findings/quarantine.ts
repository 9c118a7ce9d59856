import type { quarantine as en } from '../../en/findings/quarantine.ts';
import type { Translation } from '../../translate.ts';

export const quarantine = {
  'quarantine.overall':
    '演练共读取 {read} 行，隔离 {quarantined} 行（{percent} %），超过方案允许的 {max} %。',
  'quarantine.overall.remedy':
    '请用 `perennial migrate quarantine list` 查看原因，再用 `perennial migrate edit-plan` 修正映射或调高 quarantine.maxPercent。',
  'quarantine.sheetOrphan': '该行引用的编码在关联的表格中不存在。',
  'quarantine.sheetRow': '{sheet} 第 {line} 行无法载入：{cause}',
  'quarantine.sheets': '演练共读取表格 {read} 行，其中 {quarantined} 行无法载入，超过方案允许的比例。',
  'quarantine.sheets.remedy': '请更正表格，再在迁移页面选择“重新载入”。全部问题行见“隔离区”标签页。',
  'quarantine.table':
    '演练读取本表 {read} 行，隔离 {quarantined} 行（{percent} %），超过方案允许的 {max} %。',
  'quarantine.table.remedy':
    '请用 `perennial migrate quarantine list` 查看原因，再用 `perennial migrate edit-plan` 修正映射或在 quarantine.tables 中设置上限。',
  'quarantine.unknownTable': '方案中没有名为“{table}”的表。',
  'quarantine.unknownTable.remedy': '请使用该表在 `tables` 中的名称。',
} satisfies Translation<typeof en>;
