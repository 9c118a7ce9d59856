import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const help = {
  'retention': '设置投递记录、原始邮件和探测结果的保留期限',
  'retention show': '查看保留期限和法律保全状态',
  'retention preview': '预览将被清理的数据量',
  'retention set': '修改指定的保留期限',
  'retention --deliveries': '已发送通知的保留天数（至少 30）',
  'retention --original-mails': '原始邮件的保留天数（至少 30）',
  'retention --probe-results': '探测结果按日汇总的保留天数（至少 400）',
  'retention hold': '启用法律保全，暂停清理',
  'retention release': '解除法律保全',
} satisfies Translation<typeof en.help>;

export const texts = {
  'periods': '保留期限',
  'periods.hint': '未关闭、曾超时或被审批、变更等记录引用的工单，其数据始终保留。',
  'deliveries': '投递记录',
  'deliveries.hint': '已发送的工单通知和每日摘要。',
  'originalMails': '原始邮件',
  'originalMails.hint': '来信的 .eml 原件。工单中的正文和附件不受影响。',
  'probeResults': '探测结果',
  'probeResults.hint': '监控的按日汇总数据，单次结果保留 14 天。不影响可用率。',
  'period.days': '{days} 天',
  'period.unlimited': '永久保留',
  'period.field': '保留天数',
  'period.hint': '至少 {min} 天，留空则为默认值（{unset}）。',
  'change': '修改',
  'change.title': '修改{kind}的保留期限',
  'save': '保存',
  'preview': '预览影响',
  'preview.count': '将删除 {removable} 条，另有 {protected} 条已到期但仍需保留',
  'preview.hint': '删除后只能从备份恢复。',
  'hold': '法律保全',
  'hold.none': '未启用',
  'hold.hint':
    '发生争议或接受检查期间，可启用法律保全，暂停清理所有记录、文件和站点上的升级备份，并暂停个人信息删除。',
  'hold.active': '法律保全中，已暂停清理。',
  'hold.place': '启用保全',
  'hold.release': '解除保全',
  'hold.releaseHint': '解除后，保全期间到期的数据将在下一次每日清理时删除。',
  'cli.days': '请填写天数或 off。',
} satisfies Translation<typeof en.texts>;
