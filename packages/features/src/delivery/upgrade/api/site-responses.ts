import { rollbackParties } from '@perennial/domain/contracts/entitlement/rules';
import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import {
  rollbackCauses,
  siteOutcomes,
  siteStages,
  siteStates,
  stallCauses,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { actorSchema, phaseClockSchema } from '@perennial/feature-kit/http/schemas';
import { codeFields, evidenceFields, instant, model, reasonFields } from '@perennial/service-kit/response';
import { z } from 'zod';
import { temporalLinkFields } from '../../../platform/codec/api/index.ts';
import { comparisonSchema, heldRollbackSchema, lossSchema, safetyCopySchema } from './loss.ts';
import { reportedSchema, taskHeadSchema } from './task-responses.ts';
import { writerHoldSchema } from './writer-hold.ts';

export const siteBlockerSchema = model('SiteBlocker', {
  step: z.string(),
  finding: z.string().optional(),
  verdict: z.enum(['failed', 'skipped', 'inconclusive']).optional(),
  ...reasonFields,
  since: instant,
  waivable: z.boolean(),
  mayHaveRun: z
    .literal(true)
    .optional()
    .describe('The step may have changed data, so only `runAgain` repeats it'),
});

export const siteStallSchema = model('SiteStall', {
  by: z.enum(stallCauses),
  what: z.string(),
  ...codeFields('what'),
  since: instant,
});

export const siteStageSchema = model('SiteStage', {
  ...phaseClockSchema.shape,
  stage: z.enum([...siteStages, 'rollback']),
});

export const siteRollbackSchema = model('SiteRollback', {
  cause: z.enum(rollbackCauses),
  causedBy: z.enum(rollbackParties).optional(),
  ...reasonFields,
  calledAt: instant,
  by: actorSchema.optional(),
  begun: z.array(z.string()),
  fromService: z.boolean(),
  restores: z.boolean().optional(),
  approval: z.string().optional(),
  loss: lossSchema.optional(),
  comparison: comparisonSchema.optional(),
  now: z.boolean(),
  endedAt: instant.optional(),
  verdict: z.enum(verdicts).optional(),
});

export const siteUpgradeSchema = model('SiteUpgrade', {
  state: z.enum(siteStates),
  stage: z.enum(siteStages),
  writerHolds: z.array(writerHoldSchema).optional().describe('When other accounts and jobs were held'),
  safetyCopies: z.array(safetyCopySchema).optional().describe('The data that its rollbacks replaced'),
  site: z.string(),
  siteName: z.string().optional(),
  customer: z.string(),
  planHash: z.string(),
  wave: z.number(),
  attempt: z.number(),
  from: z.string(),
  to: z.string(),
  stages: z.array(siteStageSchema),
  steps: z.array(
    z.object({
      id: z.string(),
      stage: z.enum([...siteStages, 'rollback']),
      verdict: z.enum(verdicts),
      ...evidenceFields,
      at: instant,
      tookMs: z.number(),
      warning: z.literal(true).optional(),
      reported: reportedSchema.optional(),
      undoneAt: instant.optional(),
      accepted: z.object({ by: z.string(), at: instant, reason: z.string() }).optional(),
    }),
  ),
  begun: z.array(z.string()),
  baseline: z.record(z.string(), z.string()).optional(),
  before: z.record(z.string(), z.string()).optional(),
  took: z.record(z.string(), z.number()),
  window: z.object({ from: instant, to: instant, endsWith: z.enum(['window', 'freeze']) }).optional(),
  postponedTo: instant.optional().describe('The new start of a postponed site, until it begins'),
  blockers: z.array(siteBlockerSchema),
  heldUp: siteStallSchema.optional(),
  task: taskHeadSchema.optional(),
  heldRollback: heldRollbackSchema.optional(),
  rollback: siteRollbackSchema.optional(),
  rollbacks: z
    .array(
      z.object({
        ...reasonFields,
        cause: z.enum(rollbackCauses),
        endedAt: instant.optional(),
        calledAt: instant,
        verdict: z.enum(verdicts).optional(),
      }),
    )
    .optional(),
  downSince: instant.optional(),
  downtimeMs: z.number(),
  outcome: z.enum(siteOutcomes).optional(),
  nextDeadline: instant.optional(),
  openedAt: instant,
  updatedAt: instant,
  seq: z.number(),
  upgrade: z.string(),
  rev: z.number(),
  links: z.object({ ...temporalLinkFields, self: z.string() }),
});

export const siteUpgradeDetailSchema = model('SiteUpgradeDetail', {
  ...siteUpgradeSchema.shape,
  evidence: z.array(
    z.object({
      attempt: z.number(),
      what: z.string(),
      at: instant,
      results: z.array(
        z.object({
          id: z.string(),
          verdict: z.enum(verdicts),
          ...evidenceFields,
          reported: reportedSchema.optional(),
        }),
      ),
    }),
  ),
});
