import type { UpgradePlan } from '../plan/rules.ts';

const step = (id: string) => ({ id, run: `./${id}.sh`, undo: `./${id}.sh undo`, timeoutMs: 60_000 });

/** A small valid plan, with optional overrides. */
export const aPlan = (over: Partial<UpgradePlan> = {}): UpgradePlan => ({
  version: 2,
  name: 'erp-1.1',
  release: { product: 'erp', version: '1.1.0' },
  risk: 'normal',
  reason: 'batch numbers on labels',
  impact: 'ten minutes without the ERP',
  select: { sites: ['acme-shanghai', 'bohai-tianjin'] },
  rehearsal: { site: 'staging' },
  waves: [{ name: 'all', take: { rest: true } }],
  recipe: {
    backup: step('backup'),
    restoreCheck: step('restore-check'),
    snapshot: step('snapshot'),
    drain: step('drain'),
    apply: [step('install')],
    migrate: [step('schema')],
  },
  checks: [{ id: 'up', probe: { kind: 'http', path: '/health' } }],
  regression: [],
  invariants: [{ id: 'stock', probe: { kind: 'sql', query: 'select sum(qty) from stock' } }],
  ...over,
});
