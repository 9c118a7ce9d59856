/**
 * How a contract moves next year's fee 年费调整 by what its reports say. Shares are thousandths of a percent of the annual
 * fee, money minor units.
 */

import type { MetricId } from '../../contracts/metrics/rules.ts';
import type { Money } from '../money/rules.ts';

/** What a formula may argue from: figures that are one number and no sum of money. */
export const arguedFrom = [
  'tickets-opened',
  'tickets-resolved',
  'backlog',
  'backlog-age',
  'sla-attainment',
  'first-response-time',
  'resolution-time',
  'handling-efficiency',
  'first-contact-resolution',
  'reopen-rate',
  'change-success-rate',
  'rollback-success-rate',
  'change-lead-time',
  'satisfaction',
] as const satisfies MetricId[];
export type ArguedFrom = (typeof arguedFrom)[number];

export type FeeShare = { milliPct: number };

/** Holds from this figure on, up to the next band. The lowest one has no start; that of a time is `fromMs`. */
export type FeeBand = FeeShare & { from?: number; fromMs?: number };

export type FeeTerm = { id: string; name?: string; nameZh?: string } & (
  | { metric: ArguedFrom; bands: FeeBand[] }
  /** Agreed whatever the figures say. */
  | FeeShare
);

/** Two bounds of the sum of all terms. */
export type FeeLimits = { atLeast?: FeeShare; atMost?: FeeShare };

export type FeeFormula = FeeLimits & { terms: FeeTerm[] };

/** One term as it came out. */
export type FeeStep = Pick<FeeTerm, 'id' | 'name' | 'nameZh'> & {
  milliPct: number;
  /** The records cover too little of the period, so the term moves nothing. */
  inconclusive?: true;
  /** Absent for an agreed term. `value` is null where there was nothing to measure: the term then moves nothing. */
  by?: { metric: ArguedFrom; value: number | null; from?: number; below?: number };
};

export type FeeAdjustment = {
  annual: Money;
  steps: FeeStep[];
  /** Of all steps. */
  sum: number;
  limits: FeeLimits;
  /** `sum` within the limits. */
  milliPct: number;
  /** What that is in money, and the fee it leads to. */
  change: number;
  next: number;
};
