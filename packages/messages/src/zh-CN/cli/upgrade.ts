import type { upgrade as en } from '../../en/cli/upgrade.ts';
import type { Translation } from '../../translate.ts';

export const upgrade = {
  'upgrade.emergencyAllowed': '签署后允许',
  'upgrade.emergencyBlocked': '不允许',
  'upgrade.freezePeriod':
    '请用以下一种方式指定冻结时间：--from 和 --to、--month-end 日历 ID，或 --holidays 日历 ID。',
  'upgrade.componentsSince': '相对 {since} 的组件变化',
  'upgrade.wave': '第 {wave} 批',
  'upgrade.remedy.retry': '重试',
  'upgrade.remedy.accept': '接受该发现项',
  'upgrade.rollingBack': '正在回退到原版本',
  'upgrade.downSince': '自 {time} 起停机',
  'upgrade.remedy.skip': '保留当前版本',
  'upgrade.remedy.rollback': '回退到原版本',
  'upgrade.notStarted': '升级尚未启动。',
  'upgrade.paused': '升级已暂停。',
  'upgrade.remedy.retrySite': '重新升级失败的站点',
  'upgrade.remedy.continue': '继续升级其他站点',
  'upgrade.windowOpens': '维护窗口将于 {time} 开始',
  'upgrade.stalled.upgrade': '正在等待 {what} 在该站点结束',
  'upgrade.stalled.site': '站点没有响应，正在重试：{what}',
  'upgrade.stalled.worker': '该步骤暂时无法执行，正在重试：{what}',
  'upgrade.warnings': '方案 {hash} 的警告，签署前请阅读',
  'upgrade.since': '自 {time} 起',
  'upgrade.earliest': '以上是现在即获批准时的最早时间，已计入预告期、维护窗口、冻结期和观察期。',
  'upgrade.rollbacks': '{attempted} 次，其中 {verified} 次验证通过',
  'upgrade.unknownVersion': '未知',
} satisfies Translation<typeof en>;
