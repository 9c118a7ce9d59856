import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const texts = {
  'customer': '客户',
  'site': '站点',
  'person': '人员',
  'contact': '联系人',
  'check-set': '检查清单',
  'contract': '合同',
  'ticket': '工单',
  'approval': '签署',
  'mention': '提到我',
  'reply-draft': '回复草稿',
  'message': '来信',
  'article': '文章',
  'migration': '迁移',
  'upgrade': '升级',
  'change': '变更',
  'notice': '变更预告',
  'release': '版本',
  'stall': '流程停滞',
  'undelivered': '通知未送达',
  'credit': '服务抵扣',
} satisfies Translation<typeof en.texts>;
