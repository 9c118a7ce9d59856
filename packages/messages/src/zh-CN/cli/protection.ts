import type { protection as en } from '../../en/cli/protection.ts';
import type { Translation } from '../../translate.ts';

export const protection = {
  'heading.rpo': 'RPO',
  'heading.rto': 'RTO',
  'heading.lastBackup': '最近有效备份',
  'heading.affectedSites': '受影响站点',
  'heading.unknownSites': '无法判断',
} satisfies Translation<typeof en>;
