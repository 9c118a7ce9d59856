import type { report as en } from '../../en/errors/report.ts';
import type { Translation } from '../../translate.ts';

export const report = {
  'report.periodOpen': '报告期 {period} 于 {end} 结束，请在此之后封存。',
  'report.needsSignatures': '本合同的报告须经签署才能发送，请封存报告以发起签署。',
  'report.notQuarter': '{period} 不是合同期内的合同季度或自然季度。',
  'report.noRecipient': '报告没有收件人，请先在客户页面添加负责人及其邮箱。',
  'report.beingRequested': '该报告正在发起签署，请稍后重试。',
} satisfies Translation<typeof en>;
