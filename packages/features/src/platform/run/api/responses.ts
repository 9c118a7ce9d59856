import { deadlineChangeSchema, versionRefSchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const runShape = {
  id: z.string(),
  state: z.enum(['done', 'waiting', 'running']),
  endedAt: instant.optional(),
  reason: z.enum(['contract-changed', 'calendar-changed']),
  source: z.string(),
  contracts: z.array(versionRefSchema),
  actor: z.string(),
  total: z.number(),
  done: z.number(),
  failed: z.number(),
  effectiveFrom: instant,
  startedAt: instant,
};

export const recalculationSchema = model('Recalculation', {
  ...runShape,
  nextCursor: z.string().optional(),
  items: z.array(deadlineChangeSchema),
});
