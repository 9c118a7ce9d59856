import type { run as en } from '../../en/findings/run.ts';
import type { Translation } from '../../translate.ts';

export const run = {
  'run.moreFindings': '另有 {more} 项发现未显示。{evidence}',
  'run.noSmoke': '方案没有冒烟检查，请添加 cutover.smoke 后重试。',
  'run.touchRows': '如 {lookups} 已有改动，请更新 {table} 中受影响的行（可按原值更新）。',
  'run.switchedUnrecorded':
    '本次迁移已将用户切换到新系统，但保存的记录早于切换，无法继续。请中止迁移，新系统的数据将保留。',
  'run.restoreTarget': '方案通过恢复目标库来撤销加载，请恢复后重试。',
  'run.loadReferred':
    '{tables} 中有记录引用了已载入的数据，且并非本次迁移写入。请先另存并删除这些记录再重试，或跳过此步、保留已载入的数据。',
  'run.quarantineEmpty': '隔离的行均已处理。',
  'run.byRule': '规则 {rule}：{rows} 行',
  'run.quarantined': '有数据行被隔离（{counts}），请修正或排除。',
  'run.lookupKey': '表 {table} 没有可用于查找 {value} 的键，请在 `by` 中指定。',
  'run.lookupTooLarge': '查找表 {table} 超过 {max} 行。',
  'run.writers': '以下会话仍在写入{where}：{sessions}',
  'run.oldSystem': '源库',
  'run.newSystem': '新系统',
  'run.outage': '业务数据库或系统数据库暂不可用。',
  'run.planLacksTable': '方案中没有表 {name}。',
  'run.tableGone': '{side, select, source {源库} other {目标库}}中已不存在表 {name}。',
  'run.planOutdated': '方案已与数据库不符。{why}',
  'run.wouldStop': '{rows} 行中有 {met} 行会中止加载（规则 {rule}）。',
  'run.rejectedBySource': '旧系统拒绝接收这些行。',
  'run.notReplicated': '这些行不会反向同步。',
  'run.writesStay': '割接后写入的 {rows} 行将留在新系统。{why}',
  'run.laterWritesStay': '切回之前该表新增的同类行也一样。这些行都会保留在新系统中。',
  'run.writesSince': '割接后写入了 {rows} 行。',
} satisfies Translation<typeof en>;
