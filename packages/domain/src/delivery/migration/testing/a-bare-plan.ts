import type { Plan } from '../plan/rules.ts';

/** A plan without tables, for tests of a run's course. */
export const aBarePlan = (over: Partial<Plan> = {}): Plan => ({
  version: 1,
  name: 'legacy to new',
  site: 'acme-shanghai',
  source: { kind: 'postgres', connection: 'secret:legacy' },
  target: { kind: 'postgres', connection: 'secret:new' },
  tables: [],
  verify: { level: 'L1' },
  approvals: { load: 'change', goNoGo: 'two-of-three' },
  ...over,
});
