import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { chartShape, filtersShape } from '../model.ts';
import {
  cadences,
  chartKinds,
  chartWidths,
  dimensions,
  engines,
  erpMetricIds,
  erpUnits,
  figureStates,
  groupings,
  sharings,
} from '../rules.ts';

const metric = z.enum(erpMetricIds);
const state = z.enum(figureStates).describe('Only `ok` has a value');
const filters = z.object(filtersShape);
const days = { from: z.string(), to: z.string().describe('Inclusive, and today at the latest') };
const words = z.object({ zh: z.string(), en: z.string() });

const measure = {
  value: z.number().nullable().describe('Rounded down to six places. A percentage is from 0 to 100'),
  numerator: z.string().nullable().describe('An exact decimal'),
  denominator: z.string().nullable(),
};
const apart = z.number().describe('Expired stock, or effective actions, as a percentage');

const selection = {
  filters: filters.describe('The filters that were applied'),
  ignored: z.array(z.enum(dimensions)).describe('Filters that the metric has no column for'),
  cause: z.string().optional().describe('The database’s error, for the vendor’s staff'),
};

export const definitionSchema = model('MetricDefinition', {
  id: z.string(),
  subject: z.enum(['service', 'erp']),
  version: z.number(),
  name: words,
  definition: words,
  formula: words,
  unit: z.string(),
  owner: z.string(),
  dimensions: z.array(z.enum(dimensions)),
  datedBy: words.optional(),
});

export const resultsSchema = model('MetricResults', {
  site: z.string(),
  ...days,
  at: instant,
  mapping: z
    .object({ id: z.string(), version: z.number(), currency: z.string(), nearExpiryDays: z.number() })
    .optional(),
  figures: z.array(
    model('MetricFigure', {
      metric,
      version: z.number(),
      by: z.enum(groupings),
      state,
      ...measure,
      ...selection,
      apart: apart.optional(),
      groups: z.array(z.object({ label: z.string(), ...measure, apart: apart.optional() })),
      skipped: z
        .number()
        .describe('Rows with a NULL day, numerator or denominator, which count in neither sum'),
      target: z.number().optional(),
    }),
  ),
});

export const resultRowSchema = model('MetricResultRow', {
  site: z.string(),
  ...days,
  metric,
  version: z.number(),
  unit: z.enum(erpUnits),
  filters: z.string(),
  by: z.string(),
  group: z.string().nullable(),
  state,
  ...measure,
  apart: apart.nullable(),
  target: z.number().nullable(),
  skipped: z.number(),
});

export const rowsSchema = model('MetricRows', {
  ...days,
  state,
  ...selection,
  columns: z.array(z.string()),
  rows: z.array(z.array(z.string().nullable())),
  truncated: z.boolean().describe('There are more rows than these'),
});

export const siteSchema = model('MetricSite', {
  id: z.string(),
  name: z.string(),
  customer: z.string(),
  timeZone: z.string(),
  connected: z.boolean().describe('It has a database connection or a check agent'),
  mapping: z.string().optional(),
  metrics: z.array(z.object({ id: metric, dimensions: z.array(z.enum(dimensions)) })),
});

const mappingFile = z.object({
  product: z.string(),
  engine: z.enum(engines),
  versions: z.string().optional(),
  sites: z.array(z.string()).optional(),
  currency: z.string(),
  nearExpiryDays: z.number(),
  timeoutSeconds: z.number(),
  metrics: z.partialRecord(
    metric,
    z.object({
      sql: z.string(),
      version: z.number(),
      dimensions: z.array(z.enum(dimensions)),
      target: z.number().optional(),
    }),
  ),
});

const version = {
  id: z.string(),
  version: z.number(),
  hash: z.string(),
  savedAt: instant,
  savedBy: z.string(),
  file: mappingFile,
};

export const versionSchema = model('MetricMappingVersion', version);

export const mappingSchema = model('MetricMapping', {
  ...version,
  retiredAt: instant.optional(),
  trial: z
    .object({
      site: z.string(),
      at: instant,
      metrics: z.array(
        z.object({ metric, state, value: measure.value, skipped: z.number(), tookMs: z.number() }),
      ),
    })
    .optional()
    .describe('Absent if no site could run it yet'),
});

const chart = model('DashboardChart', {
  ...chartShape,
  kind: z.enum(chartKinds),
  by: z.enum(groupings),
  width: z.enum(chartWidths),
});
const shared = {
  no: z.string(),
  name: z.string(),
  customer: z.string(),
  owner: z.string(),
  side: z.enum(['vendor', 'customer']),
  sharing: z.enum(sharings),
  filters,
  openedAt: instant,
};

export const dashboardSchema = model('Dashboard', {
  ...shared,
  site: z.string(),
  period: z.string(),
  charts: z.array(chart),
  rev: z.number(),
  mayEdit: z.boolean(),
  readers: z.array(z.string()).optional(),
  delivery: z
    .object({
      every: z.enum(cadences),
      day: z.number(),
      hour: z.number(),
      to: z.array(z.string()),
      nextAt: instant,
    })
    .optional(),
  publishedAt: instant.optional().describe('When the vendor first shared it with the customer'),
  archivedAt: instant.optional(),
});

export const reportSummarySchema = model('DashboardReportSummary', {
  ...shared,
  dashboard: z.string().optional(),
  siteName: z.string(),
  to: z.array(z.string()),
});

export const reportSchema = model('DashboardReport', {
  ...reportSummarySchema.shape,
  charts: z.array(chart),
  results: resultsSchema,
});
