import type { bi as en } from '../../en/records/bi.ts';
import type { Translation } from '../../translate.ts';

export const bi = {
  'metric-mapping.singular': '指标映射',
  'metric-mapping.plural': '指标映射',
  'metric-mapping-version.singular': '映射版本',
  'metric-mapping-version.plural': '映射版本',
  'dashboard.singular': '仪表板',
  'dashboard.plural': '仪表板',
  'dashboard-report.singular': '仪表板报表',
  'dashboard-report.plural': '仪表板报表',
  'assessment.singular': '评估',
  'assessment.plural': '评估',
} satisfies Translation<typeof en>;
