import { registerId } from '@perennial/domain/customers/register/id';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { z } from 'zod';
import { daysOf } from './rules/period.ts';
import { templateIds } from './rules/templates.ts';
import {
  biLimits,
  cadences,
  chartKinds,
  chartWidths,
  type Dimension,
  defaultPeriod,
  dimensions,
  erpMetricIds,
  groupings,
  metricOf,
  periodPresets,
  sharings,
} from './rules.ts';

const filterValue = z
  .string()
  .max(500)
  .regex(/^[^\0]*$/)
  .optional();
export const filtersShape = Object.fromEntries(dimensions.map((name) => [name, filterValue])) as Record<
  Dimension,
  typeof filterValue
>;
const filters = closed(filtersShape);

const period = z
  .string()
  .refine(
    (given) => daysOf(given, '2000-01-01') !== undefined,
    rule('bi.period', { presets: [...periodPresets] }),
  )
  .describe(`${periodPresets.join(', ')}, 2026, 2026-Q3, 2026-07 or 2026-07-01..2026-07-15`);

export const chartShape = {
  metric: z.enum(erpMetricIds),
  version: z.int().min(1).optional().describe('Of the metric’s definition. Default: the current one'),
  kind: z.enum(chartKinds).default('number'),
  by: z.enum(groupings).default('month'),
  width: z.enum(chartWidths).default('medium'),
  title: text(100).optional(),
  target: z.number().min(0).optional(),
  filters: filters.optional(),
};

const chart = closed(chartShape)
  .refine(({ metric, by }) => by === 'month' || metricOf(metric).dimensions.includes(by), {
    path: ['by'],
    ...rule('bi.grouping'),
  })
  .refine(({ kind, by }) => by === 'month' || (kind !== 'line' && kind !== 'number'), {
    path: ['by'],
    ...rule('bi.monthsOnly'),
  })
  .overwrite((given) => ({ ...given, version: given.version ?? metricOf(given.metric).version }));
const charts = z.array(chart).max(biLimits.charts);

const view = { site: registerId, period: period.default(defaultPeriod) };

export const queryBody = closed({ ...view, filters: filters.default({}), charts });

export const resultsQuery = closed({
  ...view,
  ...filtersShape,
  metric: z
    .string()
    .transform((list) => list.split(','))
    .pipe(z.array(z.enum(erpMetricIds)).max(erpMetricIds.length))
    .optional()
    .describe('Separated by commas. Default: all that the caller may read'),
  by: z.enum(['total', ...groupings]).default('total'),
  format: z.enum(['json', 'csv']).default('json'),
});

export const rowsQuery = closed({
  ...view,
  ...filtersShape,
  metric: z.enum(erpMetricIds),
  format: z.enum(['json', 'csv']).default('json'),
});

export const dashboardBody = closed({
  ...view,
  name: text(100),
  filters: filters.default({}),
  template: z.enum(templateIds).optional().describe('Gives the charts, unless `charts` does'),
  charts: charts.optional(),
  sharing: z.enum(sharings).default('private'),
});

export const dashboardChange = closed({
  rev: z
    .int()
    .optional()
    .describe('The revision that was edited. The change is refused if there is a newer one'),
  name: text(100).optional(),
  period: period.optional(),
  filters: filters.optional(),
  charts: charts.optional(),
  sharing: z.enum(sharings).optional(),
  readers: z
    .array(registerId)
    .max(biLimits.recipients)
    .optional()
    .describe('The customer’s users who may read it and the rows behind its metrics, besides the owners'),
  archived: z.boolean().optional(),
  delivery: closed({
    every: z.enum(cadences),
    day: z.int().min(1).max(28).default(1).describe('Of the month, or of the week from Monday'),
    hour: z.int().min(0).max(23).default(8).describe('By the site’s clock'),
    to: z.array(registerId).min(1).max(biLimits.recipients),
  })
    .refine(({ every, day }) => every !== 'week' || day <= 7, {
      path: ['day'],
      ...rule('input.max', { max: 7 }),
    })
    .nullable()
    .optional()
    .describe('Null ends the deliveries'),
});
export type DashboardChange = z.output<typeof dashboardChange>;

export const reportBody = closed({ ...queryBody.shape, name: text(100), charts: charts.min(1) });
