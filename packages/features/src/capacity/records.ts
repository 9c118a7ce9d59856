import type { RecordType } from '@perennial/domain/record/define';
import { preventive as en } from '@perennial/messages/en/records/preventive';
import { preventive as zhCN } from '@perennial/messages/zh-CN/records/preventive';
import type { CapacitySeries } from './rules.ts';

export const capacitySeries: RecordType<CapacitySeries> = {
  name: 'capacity-forecast',
  path: 'capacity-forecasts',
  permissions: { read: 'health-check.read', write: 'health-check.write' },
  labels: {
    'en': { singular: en['capacity-forecast.singular'], plural: en['capacity-forecast.plural'] },
    'zh-CN': { singular: zhCN['capacity-forecast.singular'], plural: zhCN['capacity-forecast.plural'] },
  },
  idField: 'id',
  title: 'id',
  fields: { site: { kind: 'text', max: 100 } },
  indexes: ['site'],
  sortBy: 'id',
  isOpen: () => true,
};

export const records = { capacitySeries };
