import type { ChangeRecord } from '../rules.ts';

/** Monday morning in Shanghai. */
export const opened = Date.parse('2026-01-05T09:00:00+08:00');

export const aChange = (over: Partial<ChangeRecord> = {}): ChangeRecord => ({
  tenant: 'north',
  no: 'C-1001',
  customer: 'acme',
  kind: 'configuration',
  risk: 'normal',
  state: 'open',
  title: '拣货策略改为先到期先出',
  reason: 'lots expire on the shelf',
  sites: ['acme-shanghai'],
  modules: ['inventory'],
  items: ['pick-rule'],
  impact: 'picking lists are sorted anew',
  evidence: [{ what: 'tried at the staging site', result: 'as expected', attachments: [] }],
  rollbackPlan: 'set the rule back',
  author: { id: 'li.wei', name: 'Li Wei' },
  checks: [],
  openedAt: opened,
  updatedAt: opened,
  rev: 1,
  ...over,
});
