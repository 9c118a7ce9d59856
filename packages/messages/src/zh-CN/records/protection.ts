import type { protection as en } from '../../en/records/protection.ts';

export const protection: typeof en = {
  backupPolicy: { singular: '备份策略', plural: '备份策略' },
  drill: { singular: '灾备演练', plural: '灾备演练' },
  securityPolicy: { singular: '安全策略', plural: '安全策略' },
  securityReview: { singular: '安全审查', plural: '安全审查' },
  advisory: { singular: '安全公告', plural: '安全公告' },
  patchStatus: { singular: '补丁状态', plural: '补丁状态' },
};
