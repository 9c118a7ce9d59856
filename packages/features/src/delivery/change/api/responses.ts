import {
  changeKinds,
  changeStates,
  riskClasses,
  rollbackResults,
} from '@perennial/domain/delivery/change/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import { personRefSchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const changeSchema = model('Change', {
  no: z.string(),
  title: z.string(),
  kind: z.enum(changeKinds),
  state: z.enum(changeStates),
  customer: z.string().optional(),
  effectiveness: z
    .object({
      dueAt: instant,
      remindedAt: z.number().optional(),
      result: z.enum(['effective', 'not-effective']).optional(),
      note: z.string().optional(),
      by: z.string().optional(),
      at: instant.optional(),
    })
    .optional(),
  rollback: z
    .object({
      at: instant,
      result: z.enum(rollbackResults),
      reason: z.string(),
      by: z.string(),
      approval: z.string().optional().describe('It accepted the loss of users’ writes'),
    })
    .optional(),
  openedAt: instant,
  updatedAt: instant,
  executedAt: instant.optional(),
  endedAt: instant.optional(),
  risk: z.enum(riskClasses),
  reason: z.string(),
  sites: z.array(z.string()),
  modules: z.array(z.string()),
  items: z.array(z.string()),
  impact: z.string(),
  evidence: z.array(z.object({ what: z.string(), result: z.string(), attachments: z.array(z.string()) })),
  rollbackPlan: z.string(),
  repeatable: z.literal(true).optional(),
  model: z.string().optional(),
  source: z
    .object({ id: z.string(), type: z.enum(['migration', 'upgrade', 'regulation', 'ticket']) })
    .optional(),
  author: personRefSchema,
  approval: z.string().optional(),
  executor: personRefSchema.optional(),
  checks: z.array(
    z.object({ kind: z.enum(checkKinds), result: z.enum(['pass', 'fail']), note: z.string().optional() }),
  ),
  rev: z.number(),
  next: z.array(z.string()),
});
