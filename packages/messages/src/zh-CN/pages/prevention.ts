import type { prevention as en } from '../../en/pages/prevention.ts';
import type { Translation } from '../../translate.ts';

export const prevention = {
  'tab.status': '运行状态',
  'tab.monitors': '监控',
  'tab.availability': '可用率',
  'tab.interfaces': '接口',
  'tab.healthChecks': '巡检',
  'tab.assessments': '评估',
  'tab.capacity': '容量',
  'tab.backups': '备份',
  'tab.drills': '灾备演练',
  'tab.reviews': '安全审查',
  'tab.advisories': '安全公告',
  'tab.customizations': '定制开发',
} satisfies Translation<typeof en>;
