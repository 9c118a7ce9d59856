import type { reload as en } from '../../en/findings/reload.ts';
import type { Translation } from '../../translate.ts';

export const reload = {
  'reload.changed': '上次载入后，{tables} 中的数据已被修改、新增或删除，因此未予替换。',
  'reload.changed.remedy': '请在新系统中撤销这些改动后重试。',
  'reload.referred': '{tables} 中的记录引用了上次载入的数据，因此未予替换。',
  'reload.referred.remedy': '请在新系统中删除这些记录后重试。',
  'reload.inService': '上次载入 {tables} 的数据已正式启用，不能替换。',
  'reload.notDeleted': '触发器或规则阻止删除 {tables} 中上次载入的数据。',
  'reload.notDeleted.remedy': '请将其停用后重试。',
  'reload.refused': '目标库拒绝清除上次载入的数据：{reason}。',
  'reload.refused.remedy': '请排除原因后重试。',
  'reload.repeated': '表 {table} 的数据将会重复：有 {rows} 行除 ID 外与迁移 {no} 载入的完全相同。',
  'reload.repeated.remedy': '请中止本次迁移，改为重新载入 {no}；如确属不同记录，可接受此风险。',
  'reload.filesDiffer': '迁移开始后，以下源文件有修改、新增或删除：{files}。',
  'reload.approvalVoid': '{why}审批不涵盖这些变动。如需采用，请重新载入 {no}；否则请恢复原文件后重试。',
  'reload.sourceChanged':
    '载入后，源库中 {tables} 的数据有变动。如需迁入这些变动，请重新载入 {no}；否则请撤销变动后重试。',
  'reload.sourceGone': '签署时无法读取源库。核验结论截至 {time}，不涵盖旧系统此后录入的数据。',
  'reload.rowsDiffer': '载入后，{table} 中的数据已被修改、新增或删除。',
  'reload.notAsSigned': '{why}对账单不涵盖这些改动。',
  'reload.notAsSigned.remedy': '请撤销改动后重试；如用户已开始使用新系统，可接受此风险。',
  'plan.oldVersion': '版本 {version} 的方案不能再用于发起迁移或重新载入。',
  'plan.oldVersion.remedy': '请改为 `version: 3`，再运行 `perennial migrate validate`。',
  'reload.parentMissing': '{column} 引用的旧键 {key} 不在 {parent} 已载入的数据中。',
  'reload.notLoaded': '{table} 尚未正式载入，演练中的隔离行不能修正或重试。请更正源数据或方案后重新载入。',
  'reload.replaced': '{no} 已由 {by} 重新载入，请改为对 {by} 操作。',
  'reload.proveSuccessor': '{no} 已由 {by} 重新载入，其数据无法再核验。请改为核验 {by}。',
  'reload.otherTarget': '重新载入的目标库必须与 {no} 相同。如需更换目标库，请新建迁移。',
  'reload.setByReload': '`replaces` 只能由重新载入操作设置。请删除该项，或对此前的迁移执行重新载入。',
} satisfies Translation<typeof en>;
