/** How much of a resource a site uses, day by day, and when that reaches its limit. */
import type { Probe } from '@perennial/domain/prevention/probe/rules';

/** Disks and databases are measured in bytes. */
export const resourceKinds = ['disk', 'database', 'users'] as const;
export type ResourceKind = (typeof resourceKinds)[number];

/** The highest value of one day. `day` counts from 1970-01-01, in the site's time zone. */
export type Sample = { day: number; value: number; limit?: number | undefined };

export type CapacitySeries = {
  tenant: string;
  customer: string;
  /** `{site}.{resource}` */
  id: string;
  site: string;
  /** A kind, or a kind and a name, such as `disk-data`. */
  resource: string;
  timeZone: string;
  leadDays: number;
  /** Replaces the limit of the samples. */
  limit?: number | undefined;
  /** Collects a sample each day. */
  probe?: Probe | undefined;
  /** In order of day. */
  samples: Sample[];
  /** The last attempt to collect, and why it gave no sample. */
  collected?: { day: number; error?: string | undefined } | undefined;
  /** The ticket, and the forecast's first day, limit and newest sample when it was opened. */
  alarm?:
    | { ticket: string; day: number; since: number; limit: number; sample?: Sample | undefined }
    | undefined;
  /** How many tickets it has had. */
  alarms: number;
  openedAt: number;
  rev: number;
};

export const forecastStates = ['collecting', 'noTrend', 'growing', 'full'] as const;

export type Forecast = {
  state: (typeof forecastStates)[number];
  /** The first day that the forecast uses. */
  since?: number | undefined;
  limit?: number | undefined;
  /** The latest value or, with regular purges, the peak that it returns to. */
  peak?: number | undefined;
  perDay?: number | undefined;
  /** The days on which the limit is reached. Each is absent beyond the horizon, or without a limit. */
  earliest?: number | undefined;
  expected?: number | undefined;
  latest?: number | undefined;
  /** The projection, for a chart. */
  path: { day: number; value: number; low: number; high: number }[];
};

export const capacityLimits = {
  minSamples: 14,
  windowDays: 120,
  horizonDays: 5 * 365,
  keptDays: 730,
  samplesPerRequest: 2_000,
  seriesPerSite: 20,
  /** Older data says nothing about today. */
  staleDays: 7,
  /** This share of the limit needs attention whatever the trend. */
  nearlyFull: 0.95,
} as const;

const dayMs = 86_400_000;
export const dateOfDay = (day: number): string => new Date(day * dayMs).toISOString().slice(0, 10);

export const kindOf = (resource: string): ResourceKind =>
  resourceKinds.find((kind) => resource.startsWith(kind)) ?? 'disk';

export const isNearlyFull = ({ peak = 0, limit = Infinity }: Forecast, margin = 0): boolean =>
  peak / limit >= capacityLimits.nearlyFull - margin;

export const isDue = (found: Forecast, today: number, leadDays: number): boolean =>
  found.state === 'full' || isNearlyFull(found) || (found.expected ?? Infinity) - today <= leadDays;

export const formatBytes = (bytes: number): string => {
  const power = Math.min(5, Math.floor(Math.log10(Math.max(1, Math.abs(bytes))) / 3));
  return `${Number((bytes / 1_000 ** power).toPrecision(3))} ${['B', 'kB', 'MB', 'GB', 'TB', 'PB'][power]}`;
};

export const formatAmount = (resource: string, value: number): string =>
  kindOf(resource) === 'users' ? String(Number(value.toFixed(2))) : formatBytes(value);
