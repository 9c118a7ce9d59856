import { setTimeout as rest } from 'node:timers/promises';
import {
  evaluateHealth,
  type HealthBefore,
  type HealthResult,
  type Measurement,
} from '@perennial/domain/delivery/upgrade/health/rules';
import type { HealthCheck } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Waiting } from '../ports.ts';
import { measure } from './measure.ts';
import type { ProbedSite } from './site.ts';

/** Repeats the measurement until there is a verdict. */
export const checkHealth = async (
  check: HealthCheck,
  site: ProbedSite,
  before: HealthBefore | undefined,
  waiting: Waiting,
): Promise<HealthResult & { tookMs: number }> => {
  const from = performance.now();
  const measured: Measurement[] = [];
  for (;;) {
    measured.push(await measure(check.probe, site, waiting));
    waiting.beat?.();
    const result = evaluateHealth(check, measured, before);
    if (result) return { ...result, tookMs: Math.round(performance.now() - from) };
    await rest(check.intervalMs ?? 0, undefined, { signal: waiting.signal });
  }
};
