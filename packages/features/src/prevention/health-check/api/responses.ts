import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { itemShape } from '../model.ts';
import { actionKinds, healthCheckStates, intervals, itemNotes, outcomes } from '../rules.ts';

const { id, name, min, max, unit } = itemShape;

export const summarySchema = model('HealthCheckSummary', {
  no: z.string(),
  contract: z.string(),
  customer: z.string(),
  state: z.enum(healthCheckStates),
  sites: z.array(z.string()),
  counts: z.object({ passed: z.number(), failed: z.number(), inconclusive: z.number() }),
  from: instant,
  openedAt: instant,
  hash: z.string().optional(),
  approval: z.string().optional().describe('What the engineer signs'),
  signature: z
    .object({ id: z.string(), name: z.string(), at: instant, reason: z.string().optional() })
    .optional(),
});

const resultSchema = z.object({
  id,
  name,
  min,
  max,
  unit,
  outcome: z.enum(outcomes),
  value: z.number().optional(),
  note: z.enum(itemNotes).optional(),
  date: z.string().optional(),
  coverage: z.object({ observedMs: z.number(), periodMs: z.number() }).optional(),
  evidence: z.array(z.string()),
});

export const checkSchema = model('HealthCheck', {
  ...summarySchema.shape,
  results: z.array(
    z.object({ site: z.string(), name: z.string(), checkedAt: instant, items: z.array(resultSchema) }),
  ),
  actions: z.array(
    z.object({
      site: z.string(),
      item: z.string(),
      kind: z.enum(actionKinds),
      no: z.string(),
      tuning: z.object({ beforeMs: z.number(), afterMs: z.number().optional() }).optional(),
    }),
  ),
});

export const planSchema = model('HealthCheckPlan', {
  id: z.string().describe('The contract'),
  customer: z.string(),
  enabled: z.boolean(),
  every: z.enum(intervals),
  day: z.number(),
  hour: z.number(),
  timeZone: z.string(),
  graceDays: z.number(),
  checklist: z.array(z.object(itemShape)),
  nextDueAt: instant.optional(),
  missed: z.array(instant),
});
