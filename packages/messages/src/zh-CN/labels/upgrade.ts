import type { upgrade as en } from '../../en/labels/upgrade.ts';
import type { Translation } from '../../translate.ts';

export const upgrade = {
  'upgradePhase.impact': '影响评估',
  'upgradePhase.rehearsal': '演练',
  'upgradePhase.approval': '审批',
  'upgradePhase.notice': '变更预告',
  'upgradePhase.rollout': '分批升级',
  'upgradePhase.review': '复核',

  'upgradeStep.planSites': '站点与批次',
  'upgradeStep.removeScratch': '删除临时副本',
  'upgradeStep.judgeRehearsal': '演练结果',
  'upgradeStep.giveNotice': '变更预告',
  'upgradeStep.reviewUpgrade': '复核',
  'upgradeStep.site.copy': '回退前副本',
  'upgradeStep.workflow': '运行中断',
  'upgradeStep.approval': '审批',

  'waveState.planned': '待开始',
  'waveState.running': '进行中',
  'waveState.stopped': '已停止',
  'waveState.soaking': '观察中',
  'waveState.done': '已完成',
  'waveState.rolled-back': '已回退',

  'siteStage.pre-flight': '升级前检查',
  'siteStage.backup': '备份',
  'siteStage.drain': '进入维护模式',
  'siteStage.snapshot': '快照',
  'siteStage.apply': '安装',
  'siteStage.migrate': '数据库升级',
  'siteStage.verify': '验证',
  'siteStage.restore-service': '恢复服务',
  'siteStage.soak': '观察',
  'siteStage.rollback': '回退',

  'siteState.planned': '待开始',
  'siteState.waiting': '等待窗口',
  'siteState.running': '升级中',
  'siteState.parked': '等待下一窗口',
  'siteState.paused': '已暂停',
  'siteState.blocked': '待处理',
  'siteState.rolling-back': '回退中',
  'siteState.done': '已升级',
  'siteState.rolled-back': '已回退',
  'siteState.skipped': '已跳过',
  'siteState.failed': '需人工恢复',

  'versionState.as-planned': '符合计划',
  'versionState.behind': '低于计划版本',
  'versionState.ahead': '高于计划版本',
  'versionState.missing': '未安装',
  'versionState.unplanned': '未设定计划版本',

  'changeKind.upgrade': '版本升级',
  'changeKind.configuration': '配置',
  'changeKind.interface': '接口',
  'changeKind.data-fix': '数据修复',

  'changeState.open': '待提交审批',
  'changeState.approving': '审批中',
  'changeState.approved': '已批准',
  'changeState.executing': '实施中',
  'changeState.verifying': '验证中',
  'changeState.closed': '已关闭',
  'changeState.rolled-back': '已回退',
  'changeState.rejected': '已驳回',
  'changeState.withdrawn': '已撤回',
  'changeState.missing': '未建变更',

  'riskClass.standard': '标准',
  'riskClass.normal': '一般',
  'riskClass.major': '重大',
  'riskClass.emergency': '紧急',

  'rollbackResult.equal': '已完全恢复',
  'rollbackResult.different': '未完全恢复',
  'rollbackResult.unknown': '无法确认',

  'effectiveness.effective': '有效',
  'effectiveness.not-effective': '无效',

  'releaseKind.security': '安全补丁',
  'releaseKind.feature': '功能版本',
  'releaseKind.regulation': '法规版本',

  'releaseState.draft': '草稿',
  'releaseState.released': '已发布',
  'releaseState.withdrawn': '已撤回',

  'installState.installed': '已安装',
  'installState.missing': '未安装',

  'freezeKind.month-end': '月末',
  'freezeKind.holidays': '节假日',
} satisfies Translation<typeof en>;
