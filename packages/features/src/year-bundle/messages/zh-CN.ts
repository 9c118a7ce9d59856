import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const errors = {
  'bundle.notSealed': '审计日志尚未对本次导出签名，请一分钟后重试；如仍失败，请检查日志封存进程是否在运行。',
} satisfies Translation<typeof en.errors>;

export const texts = {
  'title': '合同年度证据包',
  'running': '本年度尚未结束，导出于 {at}',
  'ended': '导出于 {at}',
  'version': '{id} 第 {version} 版',
  'item': '名称',
  'signedBy': '签署人',
  'file': '文件',
  'none': '本年度无。',
  'nothingDue': '无到期项',
  'folder.contract': '合同版本',
  'folder.reports': '报告',
  'folder.statements': '已确认的对账单',
  'folder.changes': '变更',
  'folder.documents': '受控文件',
  'folder.certificates': '培训证书',
  'folder.records': '合计数的原始记录',
  'targets': 'SLA 目标明细',
  'availability': '各站点监控时段',
  'credits': '服务抵扣及计算依据',
  'delivered': '服务交付清单',
  'account': '导出时的年度账目',
  'total.attainment': 'SLA 达标数',
  'total.availability': '可用率',
  'total.credits': '服务抵扣',
  'total.balance': '余额',
  'verify': '核验方法',
  'verifyLead':
    '在本文件夹运行 python3 verify.py，无需联网。程序将对照审计日志核对每个文件，并重新计算达标数、可用率、服务抵扣和余额。',
  'log': '审计日志',
} satisfies Translation<typeof en.texts>;
