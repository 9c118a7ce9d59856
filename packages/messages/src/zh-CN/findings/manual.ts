import type { manual as en } from '../../en/findings/manual.ts';
import type { Translation } from '../../translate.ts';

export const manual = {
  'manual.queryRequired': '请填写由操作人执行的 `query`，或在 `instruction` 中说明导出什么。',
  'manual.notMeasured': '人工检查不做自动测量。请删除此字段，把预期结果写在操作说明中。',
  'manual.undoRequired': '人工安装须配置 `undo` 或 `snapshot`。',
  'manual.replaceBuiltIn':
    '内置备份也是脚本：请把 `backup`、`restoreCheck`、`snapshot` 及其他步骤改为人工操作说明。',
  'manual.replaceScripts': '请把以下脚本改为人工操作说明：{names}。',
  'manual.targetOr': '请填写站点的 `target`，或改为人工升级。{remedy}',
  'manual.enterConnection':
    '请填写 PostgreSQL 或 MySQL 连接。不支持直连 SQL Server：请改用 `kind: manual`，由人工执行查询。',
  'manual.nobody': '没有人担任{role}，该步骤无人执行。',
  'manual.nobodyAt': '客户 {customer} 没有人担任{role}，该步骤无人执行。',
  'manual.grantRole': '请为相关人员授予该角色，或改用其他角色。',
  'manual.scratch': '临时副本上无法执行人工步骤。',
  'manual.stagingOrWaiver': '请指定预演站点，或设置 `waived: true`。',
  'manual.noVersion': '方案中没有读取已安装版本的步骤。',
  'manual.addVersion': '请添加 `version` 步骤，并说明在哪里查看版本号。',
  'manual.noSpace': '不含脚本的方案不测量磁盘剩余空间。',
  'manual.noFiles': '不含脚本的方案不比对文件和其他数据库。',
  'manual.addCheck': '请改为人工检查。',
  'manual.noInvariants': '没有数据库连接的站点不会比对任何数据。',
  'manual.addInvariant': '请添加人工数据核对，例如按批号汇总的库存。',
  'manual.filesUnknown': '文件是否变化未知：人工升级不读取文件。',
  'manual.copyByHand': '回退前的备份由人工完成，系统不验证该备份。',
  'manual.lossUnknown': '由于是人工操作，数据损失无法统计。升级后录入的数据可能全部丢失。',
  'manual.passed': '操作人报告通过。',
  'manual.failed': '操作人报告失败。',
  'manual.note': '备注：{note}',
  'manual.corrected': '本次是对先前结果的更正。',
  'manual.uploaded': '上传的结果共 {count} 行。',
  'manual.confirmedFresh': '该文件与先前上传的完全相同，操作人已确认是重新导出的。',
  'manual.identical': '该文件与先前上传的 {name} 逐字节相同：可能是数据未变，也可能是该文件的副本。',
  'manual.savedAt': '备份位置：{location}',
} satisfies Translation<typeof en>;
