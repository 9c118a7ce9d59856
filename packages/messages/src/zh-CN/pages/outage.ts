import type { outage as en } from '../../en/pages/outage.ts';
import type { Translation } from '../../translate.ts';

export const outage = {
  'requester': '系统监控',
  'title': '{site}：{monitor} 故障',
  'titleLate': '{site}：{monitor} 曾发生故障',
  'levelReason': '按监控项“{monitor}”设定的级别',
  'levelLate': '上报时故障已结束',
  'since': '“{monitor}”自 {at} 起持续检测失败。',
  'late': '“{monitor}”在 {from} 至 {to} 期间检测失败。检测结果事后才送达，因此未呼叫值班人员，请排查原因。',
  'interface': '接口：{name}（{kind}），负责人：{owner}。',
  'evidence': '检测证据',
  'diagnosis': '初步诊断',
  'changes': '最近 7 天的变更',
  'noChanges': '无变更记录。',
  'hint':
    '{kind, select, refused {主机可达，但端口无服务监听，服务可能已停止。} timeout {未在时限内响应，可能是服务过载、卡死或网络中断。} name {主机名无法解析，请检查 DNS。} certificate {证书已过期、即将过期或不被信任，请更换证书。} status {服务器有响应，但结果不符合预期，请查看应用日志。} heartbeat {作业失败或未按时上报，请检查作业调度及其日志。} threshold {站点有响应，但测量值已超出阈值。} other {检测失败，详见检测证据。}}',
  'dependents': '以下监控项依赖于它，很可能因同一原因失败：{names}。',
  'working': '仍然正常：{names}。',
  'afterChange': '故障发生在变更 {no} 之后一天内。',
  'more': '以下监控项也检测失败：',
  'again': '{at} 再次检测失败：',
  'cause': '可能的根因：“{monitor}”。',
  'raised': '更高级别的监控项也已检测失败',
  'ended': '服务已于 {at} 恢复，故障持续 {duration}。',
  'withdrawn': '相关监控项已于 {at} 停用或删除，未观测到服务恢复。',
  'duration': '{h, plural, =0 {} other {# 小时 }}{m} 分 {s} 秒',
  'comma': '、',
} satisfies Translation<typeof en>;
