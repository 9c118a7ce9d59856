import type { run as en } from '../../en/rules/run.ts';
import type { Translation } from '../../translate.ts';

export const run = {
  'run.paused': '任务已处于暂停状态。',
  'run.notPaused': '任务没有暂停。',
  'run.aborting': '任务正在中止；如有步骤失败，请重试。',
  'run.rollingBack': '正在回退；如有步骤失败，请重试。',
  'run.personRequired': '须由本人操作，请登录或使用个人 API 密钥。',
  'run.noSuchBlocker': '任务没有此阻塞项，请查看阻塞项列表。',
  'run.refusedBecause': '{refusal}（{detail}）',
  'run.stepUnfinished': '步骤“{migrationStep}”未完成。',
  'run.timedOut': '步骤未在时限内返回结果。',
  'run.timedOutAfter': '步骤未在时限内返回结果。最近一次错误：{failure}',
  'run.stepSilent': '步骤“{migrationStep}”的结果为“{verdict}”，没有详细信息。',
  'run.aborted': '迁移已中止：{reason}',
  'run.interrupted': '其工作流丢失，已根据保存的记录重新启动。请重试以继续，或中止。',
  'run.interruptedLive': '其工作流丢失，已重新启动。用户正在使用新系统。请重试以继续反向同步，或回退。',
  'run.interruptedSwitched': '用户切换到新系统后，其工作流丢失。请重试以执行冒烟检查，或中止以切回旧系统。',
  'run.workflowLost': '其工作流丢失。',
  'run.cancelledInTemporal': '已在 Temporal 中取消。',
  'run.approvalLapsed': '其审批状态为“{approvalState}”。',
  'run.cutoverCancelled': '割接已取消（{why}）。重试将重新发起审批。',
  'run.freezeDeadline': '停写已到最长时限。',
  'run.reconciliationEnded':
    '客户未确认期初对账单 {no}。请更正数据后重新载入，或重试以再次提请签署，或中止迁移以清除已载入的数据。',
  'run.approvalEnded': '审批 {no} 的状态为“{approvalState}”，重试将重新发起审批。',
  'run.approvalNotOpened': '审批 {no} 发起失败：{detail}',
  'run.rollbackCancelled': '回退已取消（{why}），请重新发起。',
  'run.workflowSilent': '其工作流已结束，但没有返回结果。',
  'run.noTables': '方案中没有任何表。',
  'run.tooManyTables': '方案有 {count} 张表，而一次迁移最多 {max} 张。',
  'run.duplicateTable': '方案中有重复的表。',
  'run.restored':
    '{no} 是从备份恢复的。请核实站点的实际状态后确认：perennial {command} resume {no} --note "核实结果"',
  'run.stepOfTable': '{table} 的{migrationStep}',
  'run.stepName': '{migrationStep}',
} satisfies Translation<typeof en>;
