import { labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type Customization, customizationStates } from './rules.ts';

export const customization: RecordType<Customization> = {
  name: 'customization',
  path: 'customizations',
  labels: labelsOf('customization', en, zhCN),
  idField: 'no',
  prefix: 'CU-',
  fields: { site: { kind: 'text', max: 100 }, state: { kind: 'choice', values: customizationStates } },
  title: 'title',
  permissions: { read: 'customization.read', write: 'customization.write' },
  indexes: ['site', 'state'],
  unique: ['site', 'title', 'description'],
  newestFirst: true,
  page: pageAt('/customizations/', 'title'),
  isOpen: ({ state }) => state !== 'accepted' && state !== 'withdrawn',
  tasks({ state, estimate }) {
    if (state === 'requested') return [{ action: 'estimate' }];
    if (state !== 'approved' || !estimate) return [];
    return [{ action: 'deliver', owner: estimate.by.id, dueOn: estimate.dueOn }];
  },
};

export const records = { customizations: customization };
