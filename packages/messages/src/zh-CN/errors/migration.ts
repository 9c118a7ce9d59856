import type { migration as en } from '../../en/errors/migration.ts';
import type { Translation } from '../../translate.ts';

export const migration = {
  'migration.numberFormat': '请填写迁移编号，例如 M-1001。',
  'migration.notFound': '迁移 {no} 不存在。',
  'migration.throttleFields': '请填写 `lanes` 或 `rowsPerSecond`；如需恢复方案的设置，请只填写 `off: true`。',
  'migration.checklistFormat': '请列出检查清单中已完成的项；如方案没有检查清单，请填写 []。',
  'migration.otherSite': '本次迁移针对站点 {site}，站点 {other} 请另建迁移。',
  'migration.notConfigured': '本系统未配置迁移功能。',
  'migration.valuesRequired': '请至少填写一列及其更正后的值。',
  'migration.rowNotFound': '迁移 {no} 的隔离区中没有行 {row}。',
  'migration.rowResolved': '行 {row} 已修正或排除。',
  'migration.noSuchRehearsal': '迁移 {no} 只进行过 {count} 次演练。',
  'migration.sourceOrTarget': '请按方案中的写法填写 `source` 或 `target` 之一。',
  'migration.jobWithoutResult': '作业 {id} 已结束，但没有返回结果。',
  'migration.duringFreeze':
    '站点 {site} 处于变更冻结期 {name}，至 {until} 结束。请在此之后割接，或先调整冻结期。',
  'migration.outsideWindow':
    '站点 {site} 不能在 {time} 停机。请在 {earliest} 或之后开始割接，以使用 {opens} 开始的维护窗口。',
  'migration.noWindow': '站点 {site} 没有足够长的维护窗口，请约定窗口并登记到站点的 `maintenance`。',
  'migration.approvalPending':
    '审批 {no} 正在等待签署（{seats}）。签署后（`perennial approve {no}`）请原样再次提交。',
  'migration.approvalRequested':
    '已发起审批 {no}（{seats}）。签署后（`perennial approve {no}`）请原样再次提交。',
  'migration.draftOtherSchemas': '该模式下没有当前用户可见的表。以下模式中有表：{schemas}。',
  'migration.noSourceTable': '源端没有表 {table}。',
  'migration.draftEmptySource': '源端没有当前用户可读取的表或文件。',
  'migration.draftEmptyTarget': '目标库中没有当前用户可见的表。请先建表，或选择由迁移自动建表。',
  'migration.draftUnmatched': '源库中没有与“{pattern}”匹配的表。',
  'migration.draftNothingLeft': '按这些条件筛选后，没有可迁移的表。',
  'upload.notFound': '上传 {upload} 不存在',
  'upload.name': '只能含字母、数字、点、连字符和下划线，最多 63 个字符',
  'upload.fileName': '须为不超过 200 字节的文件名，不含目录，且不以点开头',
  'upload.replaced': '上传期间该文件已被替换或删除，请重新上传',
  'upload.tooMany': '每个厂商最多保留 {limit} 个上传文件，请先删除不再需要的上传',
  'migration.noReconciliation': '迁移 {no} 没有此对账单。首次演练完成后才会生成对账单。',
} satisfies Translation<typeof en>;
