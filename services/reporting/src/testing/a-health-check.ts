import type { HealthCheck } from '@perennial/features/prevention/health-check/rules';

const at = Date.parse('2026-03-01T06:00:00+08:00');

export const aHealthCheck: HealthCheck = {
  tenant: 'demo-vendor',
  customer: 'acme',
  customerName: 'Acme',
  no: 'HC-1001',
  contract: 'acme-2026',
  key: 'k',
  state: 'sent',
  timeZone: 'Asia/Shanghai',
  from: at - 86_400_000,
  openedAt: at,
  rev: 3,
  sites: ['one'],
  checklist: [],
  signature: { id: 's-1', name: 'Li Wei', at },
  actions: [
    {
      site: 'one',
      item: 'slow-queries',
      kind: 'tuning',
      no: 'A-1001',
      tuning: { beforeMs: 900, afterMs: 120, pending: false },
    },
  ],
  results: [
    {
      site: 'one',
      name: 'Plant 1',
      checkedAt: at,
      items: [
        {
          id: 'slow-queries',
          outcome: 'failed',
          value: 4_200,
          max: 1_000,
          unit: 'ms',
          evidence: ['<script>x</script>'],
        },
        { id: 'backup-age', outcome: 'inconclusive', note: 'noBackup', evidence: [] },
      ],
    },
  ],
};
