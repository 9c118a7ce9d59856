import type { Probe } from '../../../../prevention/probe/rules.ts';
import type { Probe as PlanProbe } from './rules.ts';

/** A plan's probe as the runner takes it. Plans name the same fields differently, and are hashed as they were written. */
export const probeOfPlan = (probe: Exclude<PlanProbe, { kind: 'webhook' }>): Probe => {
  switch (probe.kind) {
    case 'command':
      return { how: 'command', script: probe.run, timeoutMs: probe.timeoutMs ?? 60_000 };
    case 'sql':
      return { how: 'sql', query: probe.query, timeoutMs: probe.timeoutMs ?? 60_000 };
    case 'prometheus':
      return { how: 'promql', query: probe.query, timeoutMs: 10_000 };
    case 'http': {
      const { kind: how, path, expectStatus = 200, timeoutMs = 10_000, ...request } = probe;
      return { ...request, how, url: `site:${path}`, expectStatus, timeoutMs };
    }
  }
};
