/** Migrations and upgrades as intake returns them. */
const common = {
  state: 'running',
  author: { id: 'ann', name: 'Ann' },
  planHash: 'ab'.repeat(32),
  planVersion: 1,
  openedAt: '2026-01-05T09:00:00+08:00',
  phases: [],
  blockers: [],
  approvals: [],
};

export const aMigration = (over: object = {}) => ({
  ...common,
  no: 'M-1001',
  title: 'Move Acme',
  phase: 'load',
  customer: 'acme',
  site: 'acme-shanghai',
  terms: { checklist: [] },
  tables: [],
  rehearsals: [],
  next: [],
  ...over,
});

export const anUpgrade = (over: object = {}) => ({
  ...common,
  no: 'U-1001',
  title: 'erp 1.1.0',
  phase: 'rollout',
  release: { product: 'erp', version: '1.1.0' },
  risk: 'normal',
  sites: { total: 0, done: 0 },
  waves: [],
  ...over,
});
