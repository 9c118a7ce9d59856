import type { RecordType } from '@perennial/domain/record/define';
import { preventive as en } from '@perennial/messages/en/records/preventive';
import { preventive as zhCN } from '@perennial/messages/zh-CN/records/preventive';
import { type Customization, customizationStates } from './rules.ts';

export const customization: RecordType<Customization> = {
  name: 'customization',
  path: 'customizations',
  labels: {
    'en': { singular: en['customization.singular'], plural: en['customization.plural'] },
    'zh-CN': { singular: zhCN['customization.singular'], plural: zhCN['customization.plural'] },
  },
  idField: 'no',
  prefix: 'CU-',
  fields: { site: { kind: 'text', max: 100 }, state: { kind: 'choice', values: customizationStates } },
  title: 'title',
  permissions: { read: 'customization.read', write: 'customization.write' },
  indexes: ['site', 'state'],
  unique: ['site', 'title', 'description'],
  newestFirst: true,
  isOpen: ({ state }) => state !== 'accepted' && state !== 'withdrawn',
};

export const records = { customizations: customization };
