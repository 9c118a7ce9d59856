/** How a figure compares with that of the previous period. */
import { type Coverage, isConclusive } from '../coverage/rules.ts';
import type { MetricId } from './rules.ts';

/** The direction in which a metric improves. For the others, such as tickets opened, neither is better. */
const better: Partial<Record<MetricId, 'up' | 'down'>> = {
  'backlog': 'down',
  'backlog-age': 'down',
  'sla-attainment': 'up',
  'first-response-time': 'down',
  'resolution-time': 'down',
  'handling-efficiency': 'up',
  'first-contact-resolution': 'up',
  'reopen-rate': 'down',
  'change-success-rate': 'up',
  'rollback-success-rate': 'up',
  'change-lead-time': 'down',
  'satisfaction': 'up',
  'service-credits': 'down',
};

export type Measured = {
  metric: MetricId;
  value: number | null;
  currency?: string | undefined;
  coverage?: Coverage | undefined;
};

export type Trend = { direction: 'up' | 'down' | 'flat'; verdict?: 'better' | 'worse' };

export const arrows = { up: '↑', down: '↓', flat: '→' } as const satisfies Record<Trend['direction'], string>;

/** Undefined if either period has no conclusive value, or their currencies differ. */
export const trendOf = (now: Measured, before: Measured | undefined): Trend | undefined => {
  if (!before || now.value === null || before.value === null || now.currency !== before.currency)
    return undefined;
  if (now.coverage && !isConclusive(now.coverage)) return undefined;
  if (now.value === before.value) return { direction: 'flat' };
  const direction = now.value > before.value ? 'up' : 'down';
  const wanted = better[now.metric];
  return { direction, ...(wanted && { verdict: wanted === direction ? 'better' : 'worse' }) };
};
