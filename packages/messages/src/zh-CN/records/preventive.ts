import type { preventive as en } from '../../en/records/preventive.ts';
import type { Translation } from '../../translate.ts';

export const preventive = {
  'health-check.singular': '巡检',
  'health-check.plural': '巡检',
  'health-check-plan.singular': '巡检计划',
  'health-check-plan.plural': '巡检计划',
  'capacity-forecast.singular': '容量预测',
  'capacity-forecast.plural': '容量预测',
  'customization.singular': '定制开发',
  'customization.plural': '定制开发',
} satisfies Translation<typeof en>;
