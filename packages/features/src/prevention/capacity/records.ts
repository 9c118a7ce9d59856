import { labelsOf, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { CapacitySeries } from './rules.ts';

export const capacitySeries: RecordType<CapacitySeries> = {
  name: 'capacity-forecast',
  path: 'capacity-forecasts',
  permissions: { read: 'health-check.read', write: 'health-check.write' },
  labels: labelsOf('capacity-forecast', en, zhCN),
  idField: 'id',
  title: 'id',
  fields: { site: { kind: 'text', max: 100 } },
  indexes: ['site'],
  sortBy: 'id',
  isOpen: () => true,
};

export const records = { capacitySeries };
