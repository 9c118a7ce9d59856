import { ruleActions } from '@perennial/domain/delivery/migration/plan/column/rules';
import { sourceKinds } from '@perennial/domain/delivery/migration/plan/source-kind';
import { textSettings } from '@perennial/domain/delivery/migration/plan/text-schema';
import {
  doubtKinds,
  featureKinds,
  objectKinds,
  tablePrivileges,
  valueKinds,
} from '@perennial/domain/delivery/migration/schema-info/rules';
import { adviceFields, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const migrationFindingSchema = model('MigrationFinding', {
  level: z.enum(['error', 'warning', 'info']),
  path: z.string(),
  code: z.string(),
  message: z.string(),
  remedy: z.string(),
  ...adviceFields,
  routine: z.object({ table: z.string(), column: z.string() }).optional(),
  line: z.number().optional(),
});

export const databaseColumnSchema = model('DatabaseColumn', {
  name: z.string(),
  kind: z.enum(valueKinds),
  type: z.string(),
  nullable: z.boolean(),
  length: z.number().optional(),
  precision: z.number().optional(),
  scale: z.number().optional(),
  anyBytes: z.boolean().optional(),
  looseEquality: z.literal(true).optional(),
  labels: z.array(z.string()).optional(),
  moneySamples: z.array(z.string()).optional(),
  unsigned: z.boolean().optional(),
  hasDefault: z.boolean(),
  generated: z.boolean(),
  numbered: z.boolean().optional(),
  comment: z.string().optional(),
});

const foreignKeySchema = z.object({
  columns: z.array(z.string()),
  table: z.string(),
  references: z.array(z.string()),
});

export const databaseTableSchema = model('DatabaseTable', {
  name: z.string(),
  view: z.literal(true).optional(),
  generatedReplicaIdentity: z.literal(true).optional(),
  noReplicaIdentity: z.literal(true).optional(),
  unlogged: z.literal(true).optional(),
  query: z.object({ fault: z.string().optional() }).optional(),
  existingKeys: z.array(z.string()).optional(),
  comment: z.string().optional(),
  columns: z.array(databaseColumnSchema),
  primaryKey: z.array(z.string()),
  uniques: z.array(z.array(z.string())),
  deferrable: z.array(z.array(z.string())).optional(),
  foreignKeys: z.array(foreignKeySchema),
  children: z.array(z.string()).optional(),
  rewrites: z.array(z.string()).optional(),
  lateTriggers: z.array(z.string()).optional(),
  changedByCascade: z.literal(true).optional(),
  rows: z.number(),
  bytes: z.number().optional(),
  encoding: z.string().optional(),
  totalRows: z.number().optional(),
  sheet: z
    .object({
      skip: z.number().optional(),
      headerRows: z.number().optional(),
      units: z.array(z.object({ column: z.string(), factor: z.string(), isMoney: z.boolean() })).optional(),
      summaryRows: z.array(z.object({ row: z.number(), label: z.string() })),
      wrongTotals: z.array(
        z.object({ row: z.number(), column: z.string(), stated: z.string(), summed: z.string() }),
      ),
      merged: z.array(z.object({ column: z.string(), isAmount: z.boolean() })),
      codes: z.array(z.object({ column: z.string(), stored: z.string(), displayed: z.string() })),
      doubts: z
        .array(
          z.object({
            kind: z.enum(doubtKinds),
            column: z.string(),
            letter: z.string().optional(),
            rows: z.array(z.number()),
            example: z.string(),
          }),
        )
        .optional(),
    })
    .optional(),
});

export const databaseSchemaSchema = model('DatabaseSchema', {
  engine: z.enum(sourceKinds),
  version: z.string(),
  encoding: z.string(),
  tables: z.array(databaseTableSchema),
  objects: z
    .array(
      z.object({
        name: z.string(),
        kind: z.enum(objectKinds),
        tables: z.array(z.string()),
        denied: z.literal(true).optional(),
        columns: z.array(z.object({ table: z.string(), column: z.string() })).optional(),
        step: z.string().optional(),
      }),
    )
    .optional(),
  features: z
    .array(
      z.object({
        kind: z.enum(featureKinds),
        object: z.string(),
        detail: z.string(),
        table: z.string().optional(),
        column: z.string().optional(),
      }),
    )
    .optional(),
  unlisted: z.array(z.enum(objectKinds)).optional(),
  grants: z
    .array(
      z.object({
        role: z.string(),
        privileges: z.array(z.enum(tablePrivileges)),
        tables: z.array(z.string()),
      }),
    )
    .optional(),
  roles: z.array(z.string()).optional(),
  partial: z.literal(true).optional(),
  elsewhere: z.array(z.string()).optional(),
  planned: z
    .object({
      tables: z.array(z.string()),
      faults: z.array(z.object({ stage: z.string(), statement: z.string(), reason: z.string() })),
    })
    .optional(),
});

export const draftedTargetSchema = model('DraftedTarget', {
  createTarget: z.object({
    notes: z.array(z.string()).optional(),
    beforeLoad: z.string(),
    afterLoad: z.string().optional(),
    atCutover: z.string().optional(),
  }),
  target: databaseSchemaSchema,
  tables: z.array(
    z.object({
      from: z.string(),
      to: z.string(),
      renamed: z.array(z.object({ from: z.string(), to: z.string() })),
    }),
  ),
});

export const introspectionSchema = model('Introspection', {
  ...databaseSchemaSchema.shape,
  views: z.array(databaseTableSchema).optional(),
  suggested: z.object(textSettings).optional(),
});

export const findingCountsSchema = model('FindingCounts', {
  error: z.number(),
  warning: z.number(),
  info: z.number(),
});

export const tableSummarySchema = model('TableSummary', {
  name: z.string(),
  from: z.string(),
  to: z.array(z.string()),
  mode: z.enum(['copy', 'upsert']),
  key: z.array(z.string()),
  upsertKey: z.array(z.string()),
  rows: z.number().optional(),
  bytes: z.number().optional(),
  estimateMs: z.number().optional(),
  lossy: z.array(z.object({ column: z.string(), why: z.string() })),
  rules: z.array(z.object({ id: z.string(), action: z.enum(ruleActions), columns: z.array(z.string()) })),
  findings: findingCountsSchema,
});

export const migrationCheckSchema = model('MigrationCheck', {
  planHash: z.string(),
  findings: z.array(migrationFindingSchema),
  summary: z.object({
    tables: z.array(tableSummarySchema),
    waves: z.array(z.array(z.string())),
    cycle: z.array(z.string()).optional(),
    suspended: z.array(foreignKeySchema.extend({ of: z.string() })).optional(),
    totalMs: z.number(),
    unknown: z.array(z.string()),
    downtime: z
      .object({ ms: z.number(), readAgain: z.array(z.string()), unknown: z.array(z.string()) })
      .optional(),
    findings: findingCountsSchema,
  }),
  source: databaseSchemaSchema,
  target: databaseSchemaSchema,
});
