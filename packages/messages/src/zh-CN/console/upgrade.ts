import type { upgrade as en } from '../../en/console/upgrade.ts';
import type { Translation } from '../../translate.ts';

export const upgrade = {
  'upgradeCommand.start': '启动',
  'upgradeCommand.pause': '暂停',
  'upgradeCommand.resume': '继续',
  'upgradeCommand.retry': '重试',
  'upgradeCommand.abort': '中止',
  'upgradeCommand.accept': '接受风险',
  'upgradeCommand.rollback': '回退',

  'siteCommand.skip': '跳过此站点',
  'siteCommand.retry': '重试',
  'siteCommand.rollback': '回退此站点',
  'siteCommand.accept': '接受风险',
  'siteCommand.extend-window': '延长窗口',

  'planWarnings.title': '方案检查警告，请在签署前阅读',
  'planWarnings.more': '另有 {count} 条未列出',

  'upgradeForm.when': '回退时间',
  'upgradeForm.inWindow': '下一个维护窗口',
  'upgradeForm.now': '立即',
  'upgradeForm.until': '延长至',

  'upgrade.awaitingApproval': '待审批：',
  'upgrade.noticeUntil': '变更预告期至',

  'upgradeSite.checksPassed': '检查通过 {passed} / {all}',
  'upgradeSite.stage': '阶段',
  'upgradeSite.since': '开始于',
  'upgradeSite.window': '维护窗口',
  'upgradeSite.windowOpens': '窗口开始',
  'upgradeSite.downSince': '停机开始于',
  'upgradeSite.rollbackReason': '回退原因',
  'upgradeSite.check': '步骤或检查',
  'upgradeSite.rehearsed': '升级与回退均已演练',
  'upgradeSite.rolledBackByCheck': '{checks} 校验未通过，已自动回退',
  'upgradeSite.rolledBackUnattended': '阻塞项未及时处理，已自动回退',
  'upgradeSite.rolledBackByWindow': '无法在维护窗口内完成，已自动回退',
  'upgradeSite.rolledBackInRehearsal': '按计划演练回退',
  'upgradeSite.stalledBy.upgrade': '正在等待 {what} 在该站点结束',
  'upgradeSite.stalledBy.site': '站点无响应，正在重试：{what}',
  'upgradeSite.stalledBy.worker': '此步骤暂时无法执行，正在重试：{what}',
  'upgradeSite.notStarted': '尚未开始',

  'wave.title': '第 {n} 批',
  'wave.progress': '已升级 {done} / {all}',
  'wave.emptyHint': '审批通过后生成批次',

  'upgradeList.release': '版本',
  'upgradeList.sites': '已升级站点',
  'upgradeList.empty': '暂无升级任务',
  'upgradeList.emptyHint':
    '工程师可使用 perennial upgrade plan 起草方案，再用 perennial upgrade start 启动。',

  'changeNotice.change': '变更',
  'changeNotice.sent': '预告时间',
  'changeNotice.start': '最早开始时间',
  'changeNotice.acknowledgement': '客户确认',
  'changeNotice.pending': '待确认',
  'changeNotice.cancelled': '变更已取消',
  'changeNotice.overdue': '逾期未确认',
  'changeNotice.acknowledge': '确认知悉',
  'changeNotice.empty': '暂无变更预告',
  'changeNotice.emptyHint': '变更开始前发给受影响客户的预告会显示在这里。',

  'fleetTab.upgrades': '升级任务',
  'fleetTab.versions': '版本分布',
  'fleetTab.windows': '维护窗口与冻结期',
  'fleetTab.notices': '变更预告',

  'fleet.nextVersion': '{on} 起 {version}',
  'fleet.plannedVersion': '计划版本 {version}',
  'fleet.noVersions': '暂无站点版本信息',
  'fleet.noVersionsHint': '站点登记后，其已安装版本会显示在这里。',
  'fleet.window': '维护窗口',
  'fleet.freeze': '冻结期',
  'fleet.noSites': '暂无站点',
  'fleet.timeZone': '时区：{zone}',
} satisfies Translation<typeof en>;
