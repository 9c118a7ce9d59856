import type { loadOnly as en } from '../../en/findings/load-only.ts';
import type { Translation } from '../../translate.ts';

export const loadOnly = {
  'loadOnly.notInService': 'notInService 只适用于以签署期初对账单结束的迁移。',
  'loadOnly.notInService.remedy': '请设置 loadOnly: true，或删除 notInService。',
  'loadOnly.unused': '仅载入方案不执行割接，{setting} 不会生效。',
  'loadOnly.unused.remedy': '请删除该项，或删除 loadOnly。',
} satisfies Translation<typeof en>;
