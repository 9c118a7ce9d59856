/** Names of timers in Temporal UI. The English name is the deadline's label. */
import { type Display, translator } from '@perennial/domain/platform/flow/display/rules';
import { timelineLabel } from '@perennial/domain/text/rules';
import { labelOrId } from '@perennial/messages/labels';
import { workflowDisplay } from './describe.ts';

/** Keyed by the end of a label. What precedes it is the name of a phase, clock, wave or table. */
const endings: Record<string, string> = {
  'warn at 80 %': '用时达 80% 时预警',
  'due': '到期',
  'warning': '预警',
  'escalated': '超时升级',
  'escalation': '超时升级',
  'closes by itself': '自动关闭',
  'maintenance window ends': '维护窗口结束',
  'reopen period ends': '重开期结束',
  'show in lists': '更新搜索属性',
  'search attributes': '更新搜索属性',
  'deadline, then reject': '签署截止，逾期自动驳回',
  'deadline, then escalate': '签署截止，逾期升级',
  'remind': '提醒签署人',
  'no longer valid': '审批失效',
  'review of the emergency': '紧急变更复核截止',
  'countdown ends, freeze': '倒计时结束，源库停写',
  'freeze ends, back out': '停写到期，撤销割接',
  'freeze ends, rollback called off': '停写到期，取消回退',
  'progress check': '检查复制进度',
  'next changes': '下一轮增量同步',
  'reverse window closes': '无损回退窗口关闭',
  'check replication slot': '检查复制槽',
  'show progress': '更新进度',
  'automatic rollback': '无人处理则自动回退',
  'remind of the manual step': '催办人工步骤',
  'escalate the manual step': '人工步骤超时上报',
  'turn-back point': '最晚回退时点',
  'announced downtime ends': '预告的停机时长结束',
  'page staff': '站点失联，通知组长',
  'window opens': '维护窗口开启',
  'check for an earlier window': '查找更早的维护窗口',
  'too late for this window': '本窗口最晚开始时间',
  'next health check': '下一次健康检查',
  'planned start': '计划开始',
  'notice ends': '预告期结束',
  'has soaked': '观察期结束',
  'should have begun': '最晚开始时间',
};

const chineseName = (name: string): string =>
  (['upgradePhase', 'siteStage', 'migrationPhase', 'clock'] as const)
    .map((group) => labelOrId('zh-CN', group, name))
    .find((text) => text !== name) ?? name;

const inChinese = (label: string): string => {
  const found = Object.entries(endings).find(([end]) => label === end || label.endsWith(` ${end}`));
  if (!found) return label;
  const name = label.slice(0, -found[0].length).replace(/:? $/, '');
  return name === '' ? found[1] : `${chineseName(name)}：${found[1]}`;
};

export const deadlineName = (label: string, display: Display): string =>
  translator(display)(inChinese(label), label);

/** Options of a timer. `owner` is the number of the ticket or run. */
export const timerOptions = (
  owner: string,
  label: string,
  display = workflowDisplay(),
): { summary: string } => ({
  summary: timelineLabel(`${owner} ${deadlineName(label, display)}`),
});
