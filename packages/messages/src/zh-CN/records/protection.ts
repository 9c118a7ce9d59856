import type { protection as en } from '../../en/records/protection.ts';
import type { Translation } from '../../translate.ts';

export const protection = {
  'backupPolicy.singular': '备份策略',
  'backupPolicy.plural': '备份策略',
  'drill.singular': '灾备演练',
  'drill.plural': '灾备演练',
  'securityPolicy.singular': '安全策略',
  'securityPolicy.plural': '安全策略',
  'securityReview.singular': '安全审查',
  'securityReview.plural': '安全审查',
  'advisory.singular': '安全公告',
  'advisory.plural': '安全公告',
  'patchStatus.singular': '补丁状态',
  'patchStatus.plural': '补丁状态',
} satisfies Translation<typeof en>;
