/** The mapping file, which binds metrics to the tables of one ERP product. */

import { productId, registerId } from '@perennial/domain/customers/register/id';
import type { Site } from '@perennial/domain/customers/register/schema';
import { isWithin, range } from '@perennial/domain/delivery/release/versions';
import type { FieldFault } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { faultsOf } from '@perennial/domain/input/faults';
import { rule } from '@perennial/domain/input/rule';
import { probeLimits } from '@perennial/domain/prevention/probe/rules';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import {
  biLimits,
  type Dimension,
  dimensions,
  type Engine,
  type ErpMetricId,
  erpMetricIds,
  type MappingFile,
  type MetricMapping,
  metricOf,
} from '../rules.ts';
import { sqlFault } from './sql-text.ts';
import { statementsOf } from './statement.ts';

const engineNames = {
  postgresql: 'postgresql',
  postgres: 'postgresql',
  mysql: 'mysql',
  mariadb: 'mysql',
} as const;

/** Targets are often written as `"99.5"` or `99.5%`. */
const unquoted = (value: unknown): unknown =>
  typeof value === 'string' && /^\d+(\.\d+)? ?%?$/.test(value) ? Number.parseFloat(value) : value;

const binding = (id: ErpMetricId) => {
  const { version, unit, dimensions: allowed } = metricOf(id);
  return closed({
    sql: z
      .string()
      .trim()
      .min(1)
      .max(biLimits.sqlLength)
      .overwrite((sql) => sql.replaceAll(/\r\n?/g, '\n')),
    version: z.literal(version).default(version),
    dimensions: z
      .array(z.enum(dimensions).extract([...allowed]))
      .max(allowed.length)
      .default([])
      .overwrite((all) => [...new Set(all)]),
    target: z
      .preprocess(
        unquoted,
        z
          .number()
          .min(0)
          .max(unit === 'percent' ? 100 : 1e9),
      )
      .optional(),
  }).optional();
};

export const mappingSchema = closed({
  product: productId,
  engine: z.enum(['postgresql', 'postgres', 'mysql', 'mariadb'], {
    error: (issue) =>
      /mssql|sql.?server/i.test(JSON.stringify(issue.input ?? ''))
        ? rule('site.sqlServerEngine').error(issue)
        : undefined,
  }),
  versions: range.optional(),
  sites: z.array(registerId).min(1).max(200).optional(),
  currency: z
    .string()
    .regex(/^[A-Z]{3}$/)
    .default('CNY'),
  nearExpiryDays: z.int().min(1).max(3_650).default(180),
  timeoutSeconds: z.int().min(1).max(60).default(15),
  metrics: closed(Object.fromEntries(erpMetricIds.map((id) => [id, binding(id)]))),
});

export const boundMetrics = ({ metrics }: MappingFile): ErpMetricId[] =>
  erpMetricIds.filter((id) => metrics[id]);

export const mappedMetrics = (
  file: MappingFile | undefined,
): { id: ErpMetricId; dimensions: Dimension[] }[] =>
  file ? boundMetrics(file).map((id) => ({ id, dimensions: file.metrics[id]?.dimensions ?? [] })) : [];

const queryFault = (file: MappingFile, id: ErpMetricId): FieldFault[] => {
  const path = `/metrics/${id}/sql`;
  const fault = sqlFault(file.metrics[id]?.sql ?? '', file.engine);
  if (fault) return [{ path, code: 'sql', ...fault }];
  const excess = (statementsOf(file, id)?.sums.names.length ?? 0) - probeLimits.inputs;
  return excess > 0 ? [{ path, code: 'tooMany', ...msg('bi.sqlParameters', { excess }) }] : [];
};

/** Validates a parsed file without a database. */
export const readMapping = (value: unknown): { file: MappingFile } | { faults: FieldFault[] } => {
  const parsed = mappingSchema.safeParse(value, { reportInput: true });
  if (!parsed.success) return { faults: faultsOf(parsed.error) };
  const file: MappingFile = { ...parsed.data, engine: engineNames[parsed.data.engine] };
  const bound = boundMetrics(file);
  const faults =
    bound.length === 0
      ? [{ path: '/metrics', code: 'empty', ...msg('bi.noMetrics') }]
      : bound.flatMap((id) => queryFault(file, id));
  return faults.length > 0 ? { faults } : { file };
};

/** Undefined if the register does not say. */
const engineAt = ({ platforms = [], database = '' }: Site): Engine | undefined => {
  const named = [...platforms.map(({ name }) => name), database].join(' ').toLowerCase();
  return Object.entries(engineNames).find(([name]) => named.includes(name))?.[1];
};

export const appliesTo = ({ product, engine, versions, sites }: MappingFile, site: Site): boolean => {
  if (sites) return sites.includes(site.id);
  const installed = site.installed?.find((one) => one.product === product);
  if (!installed || (engineAt(site) ?? engine) !== engine) return false;
  return versions === undefined || isWithin(installed.version, versions);
};

/** One that names the site takes precedence. */
export const mappingAt = (mappings: readonly MetricMapping[], site: Site): MetricMapping | undefined => {
  const fitting = mappings.filter(({ file, retiredAt }) => retiredAt === undefined && appliesTo(file, site));
  return fitting.find(({ file }) => file.sites) ?? fitting[0];
};

export const isConnected = ({ checkAgent, readOnlyConnection, connection }: Site): boolean =>
  (checkAgent ?? readOnlyConnection ?? connection) !== undefined;
