/** Major incidents (重大事件): one cause behind the tickets of several customers. It belongs to no customer. */
import { majorIncident as en } from '@perennial/messages/en/records/major-incident';
import { majorIncident as zhCN } from '@perennial/messages/zh-CN/records/major-incident';
import { defineRecord, pageAt } from '../../platform/record/define.ts';

export const majorIncident = defineRecord({
  name: 'major-incident',
  path: 'major-incidents',
  prefix: 'MI-',
  fields: {
    title: { kind: 'text', max: 200, editable: true },
    summary: { kind: 'text', max: 4000, editable: true, optional: true },
  },
  title: 'title',
  transitions: { open: ['resolved'], resolved: ['open'] },
  closedStates: ['resolved'],
  permissions: { read: 'major-incident.read', write: 'major-incident.write' },
  unique: ['title'],
  listed: false,
  page: pageAt('/major-incidents/', 'title'),
  labels: { en, 'zh-CN': zhCN },
});
