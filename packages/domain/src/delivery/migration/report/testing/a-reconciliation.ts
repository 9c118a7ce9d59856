import type { Reconciliation } from '../rules.ts';

export const aReconciliation = (): Reconciliation => ({
  load: 'load',
  at: '2026-01-05T01:00:00.000Z',
  isSourceLive: false,
  totals: [
    {
      id: 'owed',
      zh: '=应收',
      en: '=Receivables',
      verdict: 'passed',
      evidence: '',
      groups: 1,
      differing: 1,
      rows: [],
      sum: { source: '1234567890123456.78', target: '1234567890122256.28', difference: '-1200.50' },
      into: 'party.owed',
      explained: [{ cause: 'filtered', amount: '-1200.50' }],
    },
  ],
  rows: [
    { table: '<客户>', entry: 'customers', role: 'shown', rows: 4, moved: 2, filtered: 2, filteredNull: 1 },
  ],
  files: [{ name: '客户.xlsx', bytes: 5_065, sha256: 'ab'.repeat(32) }],
  values: [],
  leftOut: [],
  untotalled: [],
  replaced: [],
  excluded: [],
  limits: [],
  notices: [],
});
