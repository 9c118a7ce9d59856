import type { run as en } from '../../en/mail/run.ts';
import type { Translation } from '../../translate.ts';

export const run = {
  'run.blocked': '阶段“{phase}”需要人工处理。',
  'run.phase-warning': '阶段“{phase}”即将超时。',
  'run.phase-late': '阶段“{phase}”已超时。',
  'run.phase-escalated': '阶段“{phase}”已超出计划时长 50% 以上。',

  'migration.table-parked': '阶段“{phase}”中有表载入失败，已停止。',
  'migration.slot-growing':
    '源库复制槽已积压 {retainedMb} MB WAL，达到 {limitMb} MB 时将被删除。请恢复迁移或处理阻塞项，使增量同步继续。',
  'migration.slot-lost':
    '复制槽积压已达 {limitMb} MB 上限，为保护源库已将其删除。割接前将对所有表做全量比对。',
  'migration.frozen': '割接已开始，旧系统已停写。',
  'migration.cut-over': '新系统已上线。',
  'migration.back-out': '正在撤销割接。',
  'migration.closed': '迁移已完成。',
  'migration.rolled-back': '迁移已回退，旧系统继续使用。',
  'migration.aborted': '迁移已中止。',

  'upgrade.start-missed':
    '升级原定于 {at} 开始，但方案尚未签署。请选择以下一种方式处理：\n- 签署方案：perennial upgrade approve {no}（尚未启动的先执行 perennial upgrade start {no}）。预告期结束且维护窗口开启后即开始升级。\n- 改期：perennial upgrade replan {no}\n- 中止：perennial upgrade abort {no}',
  'upgrade.wave-late-start': '批次“{wave}”未能按时开始：前一批次尚未结束，或有事项待人工处理。',
  'upgrade.wave-late': '批次“{wave}”已超时。',
  'upgrade.wave-escalated': '批次“{wave}”已超出计划时长 50% 以上。',
  'upgrade.wave-stopped': '有批次因站点升级失败而停止。',
  'upgrade.rollback-called': '正在回退站点。',
  'upgrade.closed': '升级已完成。',
  'upgrade.rolled-back': '所有站点均已回退。',
  'upgrade.aborted': '升级已中止。',

  'site.blocked': '{site} 在“{stage}”阶段需要人工处理。',
  'site.window-missed': '{site} 未能在本次窗口内开始，将等待下一个窗口。',
  'site.stage-late': '{site} 的“{stage}”阶段已超时。',
  'site.stage-escalated': '{site} 的“{stage}”阶段已超出计划时长 50% 以上。',
  'site.rollback-called': '{site} 正在回退。',
  'site.done': '{site} 已升级并通过验证。',
  'site.rolled-back': '{site} 已回退到原版本并通过验证。',
  'site.warnedChecks': '存在警告或已接受问题的检查项：{names}',
  'site.version': '当前版本：{version}。',
  'fix.installedSubject': '[{no}] 修复已在 {site} 上线',
  'fix.installed':
    '{site} 已升级到 {to} 版，其中包含对您的工单 {no}“{title}”的修复。请试用，如问题仍然存在，请告知我们。',
  'fix.removedSubject': '[{no}] {site} 的修复已回退',
  'fix.removed':
    '{site} 已从 {to} 版回退到 {from} 版，您的工单 {no}“{title}”的修复暂时失效。重新上线后我们会再通知您。',
  'outcome.done': '{site} 已升级至 {to}',
  'outcome.rolled-back': '{site} 已回退至 {from}',
  'outcome.postponed': '{site} 未能在维护窗口内完成升级，已恢复至 {from}，升级顺延',
  'outcome.failed': '{site} 需由我方工程师人工恢复',
  'outcome.kept': '{site} 的回退已撤回：继续使用 {to} 版，未丢弃任何数据',
  'outcome.offline': '{site} 仍处于停机状态，已通知我方工程师处理',
  'outcome.writers-held': '{site} 的接口和定时任务可能仍处于暂停状态，已通知我方工程师处理',
  'outcome.withLoss': '{headline}，部分数据已丢弃',
  'outcome.upgrade': '升级单 {no}：由 {from} 升级至 {to}',
  'outcome.cause':
    '{cause, select, person {本次回退由我方服务人员发起。} window {升级未能在维护窗口内完成。} other {升级中有步骤或检查未通过，因此回退。}}',
  'outcome.versionUnknown': '当前版本尚未确认。',
  'outcome.findings': '部分检查项存在警告或已接受的问题，详情可向我方索取升级报告。',
  'outcome.unverified': '本次回退未通过验证：有检查项未通过或未能完成，请核对业务数据。',
  'outcome.downtime': '本次升级累计停机（含回退）：{minutes} 分 {seconds} 秒',
  'outcome.downSince': '系统自 {at} 起停机。',
  'outcome.resendLater': '请在暂停结束后再重发消息。',
  'outcome.resendOnce': '已重发过的时段无需再次重发。',
  'outcome.loss': '回退丢弃的是 {from} 至 {to} 的以下改动。此为最终统计，包含发起审批之后的写入：',
  'outcome.lossUnknown': '部分内容未能准确统计，实际损失可能有出入。',
  'outcome.copy': '回退前已保存 {at} 的数据副本，如需找回记录请联系我方。',
  'outcome.noCopy': '回退前的数据没有经确认可用的副本，能否找回请咨询我方。',
  'outcome.copyNotLoaded': '该副本的恢复测试未通过。',
  'site.copies': '被替换的数据（含升级开始后的写入）保存在：{locations}',
  'site.failed': '{site} 需人工恢复。',
  'site.blockedOffline': '{site} 仍处于停机状态，“{stage}”阶段需要人工处理。',
  'site.downtime-overdue':
    '{site} 已超过预告的停机时长，仍未恢复。当前处于“{stage}”阶段，已通知客户。请等待其完成，或执行回退。',
  'site.unreachable-offline':
    '{site} 正在停机，且已失联。当前处于“{stage}”阶段。请启动站点代理或恢复连接，升级随后会自动继续。',
  'site.copyFailed': '{site} 的回退前副本保存失败，用户仍处于停机状态。',
  'site.copyLate': '{site} 的回退前副本超时未完成，用户仍处于停机状态。',
  'site.copyWaits':
    '副本保存后才会继续回退。如已失败，请排除原因后重试，或接受该检查项，不保存副本直接回退。',
  'site.copyRestores': '如到 {at} 仍未保存副本，将按方案直接恢复站点。',
  'site.rollbackHeld': '{site} 的回退已挂起，等待决定。',
  'site.doneWithFindings': '{site} 已升级，但存在警告或已接受的问题。',
  'site.rolledBackWithLoss': '{site} 已回退，用户写入的数据已丢弃。\n备份：{backup}',
  'site.rolledBackUnverified': '{site} 已回退，但数据未通过验证。',
  'upgrade.closedInPart': '升级已结束，{total} 个站点中 {done} 个已升级。',
  'outcome.lossUncounted': '回退涉及 {from} 至 {to} 期间录入的数据：',
} satisfies Translation<typeof en>;
