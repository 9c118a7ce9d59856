/** What is measured, and how it is told. One definition for console, reports and API; a figure names its metric by id. */
import type { Role } from '../../scope/rules.ts';

export const metricIds = [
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
  'faults-by-class',
  'faults-by-module',
  'change-success-rate',
  'rollback-success-rate',
  'change-lead-time',
  'satisfaction',
  'service-credits',
  'entitlement-use',
  'services-used',
] as const;
export type MetricId = (typeof metricIds)[number];

/** `percent`: floored to three decimals. `duration`: ms. `money`: minor units of the currency named beside it. */
export const metricUnits = ['count', 'percent', 'duration', 'money', 'units'] as const;
export type MetricUnit = (typeof metricUnits)[number];

export type Words = { zh: string; en: string };

export type MetricDefinition = {
  name: Words;
  /** What it says, and what counts. */
  definition: Words;
  /** How it is reckoned from its source. */
  formula: Words;
  unit: MetricUnit;
  /** The records it is made of. */
  source: Words;
  /** Who answers for the definition. */
  owner: Role;
};

/** Durations in ms, as whole numbers; `null` for no values at all. */
export type Spread = { count: number; mean: number | null; median: number | null; p90: number | null };

/** One bar of a Pareto chart: its own share, and that of all bars up to it. */
export type Share<K extends string = string> = { key: K; count: number; pct: number; upTo: number };
