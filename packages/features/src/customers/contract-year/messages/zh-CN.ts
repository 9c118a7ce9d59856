import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'singular': '合同年度',
  'plural': '合同年度',
} satisfies Translation<typeof en.labels>;

export const errors = {
  'contractYear.notFound':
    '合同年度 {id} 不存在。其 ID 由合同 ID 和起始日期的年份组成，例如 acme-service.2026。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'year': '跟踪合同年度的履约事项与证据',
  'year <id>': '合同 ID 加起始年份，例如 acme-service.2026',
  'year list': '列出合同年度，逾期最多的在前',
  'year --state': '只看此状态，默认为 open',
  'year --customer': '只看此客户',
  'year --contract': '只看此合同',
  'year --owner': '只看此人有待办事项的年度',
  'year show': '查看十二项服务的约定、用量和证据',
  'year obligations': '列出年度履约事项',
  'year evidence': '列出年度履约证据',
  'year --service': '只看此服务',

  'year export': '导出全年证据包，可离线核验',
  'year export --out': '要写入的 .tar.gz 文件',
} satisfies Translation<typeof en.help>;

export const pages = {
  'title': '合同年度',
  'start': '开始',
  'problems': '问题管理',
  'year': '年度',
  'customer': '客户',
  'period': '期间',
  'progress': '履约进度',
  'next': '下一项',
  'service': '服务',
  'filter.open': '进行中',
  'filter.overdue': '有逾期',
  'filter.closed': '已结束',
  'filter.all': '全部',
  'allCustomers': '全部客户',
  'allOwners': '全部责任人',
  'done': '{done} / {total}',
  'empty': '暂无合同年度',
  'emptyHint': '合同生效后一分钟内，或年度开始前 30 天，合同年度会出现在这里。',
  'noMatch': '没有符合条件的合同年度',
  'closed': '已结束',
  'onTrack': '正常',
  'overdueCount': '{count} 项逾期',
  'viewContract': '查看合同',
  'servicesEvidenced': '有证据的服务',
  'grid': '各项服务逐月情况',
  'pending': '待办履约事项',
  'nothingPending': '没有待办事项。',
  'obligations': '履约事项',
  'noObligations': '此处没有履约事项。',
  'noEvidence': '暂无证据。',
  'cell': '{service}，{month}：{states}{evidence, plural, =0 {暂无证据} other {# 项证据}}',
  'evidenceCount': '证据数量',
  'needs': '完成条件：{what}。',
  'dueOn': '{date} 截止',
  'observed': '由系统自动发起。',
  'escalated': '已上报',
  'untrackedHint': '该期间在系统开始跟踪本年度之前已经结束。',
  'billed': '其中 {amount} 另行计费',
  'use': '约定：{promised}，已用：{used}',
  'demoNote': '{date} 之前的证据是生成的演示历史，其中的签名并非真实签名。',
  'untrackedCount': '{count} 项未纳入跟踪',
} satisfies Translation<typeof en.pages>;
