import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'siteRetention.singular': '备份保留',
  'siteRetention.plural': '备份保留',
} satisfies Translation<typeof en.labels>;

export const errors = {
  'siteRetention.ownGate': '站点的回退前副本到期后，系统会自动发起此审批。',
  'siteRetention.noSignedPlan': '该站点还没有已签署的升级方案，未删除任何内容。',
} satisfies Translation<typeof en.errors>;

export const summary = {
  'title': '删除 {site} 的过期回退前副本',
  'request': '有 {count} 份数据副本已超过 {days} 天的保留期。为释放磁盘空间，请您同意删除。',
  'statement': '本人同意永久删除 {site} 的以下回退前副本，包括其中因回退而丢弃的数据：',
  'copy': '删除升级 {upgrade} 回退前于 {time} 保存的副本。',
  'time': '通常在签署后一天内删除。无需停机，不影响系统现有数据。',
  'risk': '因回退而丢弃的数据可能只存在于这些副本中，删除后无法找回。',
  'unchecked': '我们未核实这些数据是否已补录。',
  'refusal': '副本继续保留。除非保留期调整，不会再就这些副本征求您的意见。',
} satisfies Translation<typeof en.summary>;

export const texts = {
  'title': '备份保留',
  'on': '保留 {days} 天，最近 {upgrades} 次升级始终可以回退。',
  'off': '该站点未设置保留期，不会自动清理。',
  'none': '该站点还没有升级备份或制品的记录。',
  'problems': '上次清理未完成',
  'upgrade': '升级',
  'kind': '类别',
  'state': '状态',
  'location': '位置',
  'kind.backup': '备份',
  'kind.safetyCopy': '回退前副本',
  'kind.artifacts': '制品',
  'kind.listings': '比对清单',
  'state.off': '保留：未设置保留期',
  'state.legalHold': '保留：法律保全中',
  'state.unmanaged': '不在自动清理范围内',
  'state.unresolved': '保留：有升级尚未结束或未正常结束',
  'state.reversible': '保留：供回退使用，直至被后续升级取代',
  'state.newest': '保留：供演练使用，直至有更新的备份',
  'state.recent': '保留至 {time}',
  'state.needsConsent': '已到期：将提请客户负责人签署',
  'state.awaitingConsent': '待客户负责人签署',
  'state.refused': '保留：客户负责人未同意删除',
  'state.due': '已到期：等待每日清理',
  'state.removed': '已于 {time} 删除',
} satisfies Translation<typeof en.texts>;
