import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import { mayChange } from '@perennial/domain/delivery/site-data/schema';
import { attemptOutcomes } from '@perennial/domain/delivery/upgrade/report/attempts';
import { upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { rollbackCauses, siteStates } from '@perennial/domain/delivery/upgrade/site/rules';
import { reviewStates } from '@perennial/domain/platform/approval/quorum/rules';
import { presets } from '@perennial/domain/platform/approval/rules';
import { meanings } from '@perennial/domain/platform/signature/rules';
import {
  personRefSchema,
  productVersionSchema,
  signatureSummarySchema,
} from '@perennial/feature-kit/http/schemas';
import {
  adviceFields,
  evidenceFields,
  instant,
  messagesField,
  model,
  reasonFields,
} from '@perennial/service-kit/response';
import { z } from 'zod';
import { comparisonSchema, lossSchema, safetyCopySchema } from './loss.ts';
import { siteCountsSchema, waveProgressSchema } from './progress-responses.ts';
import { manualResultSchema } from './task-responses.ts';
import { writerHoldSchema } from './writer-hold.ts';

export const upgradeWarningSchema = model('UpgradeWarning', {
  message: z.string(),
  path: z.string(),
  code: z.string(),
  remedy: z.string(),
  ...adviceFields,
});

export const siteOutcomeSchema = model('SiteOutcome', {
  state: z.enum(siteStates),
  site: z.string(),
  siteName: z.string().optional(),
  customer: z.string(),
  from: z.string(),
  to: z.string(),
  wave: z.number(),
  attempt: z.number(),
  version: z.string().optional(),
  downtimeMs: z.number(),
  downSince: instant.optional(),
  verdicts: z.record(z.enum(verdicts), z.number()),
  manual: z
    .object({
      measured: z.number(),
      reported: z.number(),
      isVersionReported: z.boolean(),
      results: z.array(manualResultSchema),
    })
    .optional(),
  attempts: z
    .array(
      z.object({
        startedAt: instant,
        endedAt: instant.optional(),
        outcome: z.enum(attemptOutcomes).optional(),
        cause: z.enum(rollbackCauses).optional(),
        ...reasonFields,
        reason: z.string().optional(),
        downtimeMs: z.number(),
      }),
    )
    .optional()
    .describe('Oldest first. A rollback after the site had ended is an entry of its own'),
  accepted: z.array(z.object({ id: z.string(), by: z.string(), reason: z.string() })),
  rollback: z
    .object({
      cause: z.enum(rollbackCauses),
      ...reasonFields,
      verdict: z.enum(verdicts).optional(),
      comparison: comparisonSchema.optional(),
    })
    .optional(),
  coverage: z
    .object({ sentences: z.array(z.string()), ...messagesField, isComplete: z.boolean() })
    .optional()
    .describe('What its backups, comparisons and rollbacks covered. Absent if it was not surveyed.'),
  comparison: z.object({ ...evidenceFields, warning: z.literal(true).optional() }).optional(),
});

export const upgradeWarningsSchema = model('UpgradeWarnings', {
  planHash: z.string(),
  at: instant,
  total: z.number(),
  items: z.array(upgradeWarningSchema),
  mayChange: z
    .object({
      ...mayChange.shape,
      deletionLimits: z
        .array(z.object({ table: z.string(), rows: z.number(), percent: z.number() }))
        .optional()
        .describe('How many rows a table of rowsDeleted may lose: the larger of the two'),
    })
    .optional()
    .describe('Drafted by the rehearsal, in addition to what the release declares'),
});

export const upgradeReportSchema = model('UpgradeReport', {
  no: z.string(),
  title: z.string(),
  state: z.enum(['rolled-back', 'closed', 'aborted', 'interim']),
  sites: siteCountsSchema,
  risk: z.enum(riskClasses),
  release: productVersionSchema,
  openedAt: instant,
  author: personRefSchema,
  planHash: z.string(),
  planVersion: z.number(),
  endedAt: instant.optional(),
  noticeUntil: instant.optional(),
  phases: z.array(
    z.object({
      phase: z.enum(upgradePhases),
      startedAt: instant,
      endedAt: instant.optional(),
      dueAt: instant.optional(),
      late: z.boolean(),
    }),
  ),
  rehearsal: siteOutcomeSchema.optional(),
  staging: siteOutcomeSchema.optional().describe('The staging site’s own upgrade, after the rollout'),
  approvals: z.array(
    z.object({
      no: z.string(),
      state: z.string(),
      gate: z.string(),
      planHash: z.string(),
      preset: z.enum(presets).optional(),
      emergencyReview: z.enum(reviewStates).optional(),
      signatures: z.array(z.object({ ...signatureSummarySchema.shape, meaning: z.enum(meanings) })),
    }),
  ),
  warnings: z.array(upgradeWarningsSchema),
  waves: z.array(waveProgressSchema),
  reported: z.array(siteOutcomeSchema),
  rollbacks: z.object({ attempted: z.number(), verified: z.number(), successPct: z.number().nullable() }),
  writerHolds: z.array(z.object({ ...writerHoldSchema.shape, site: z.string() })),
  safetyCopies: z.array(z.object({ ...safetyCopySchema.shape, site: z.string() })),
  losses: z.array(z.object({ ...lossSchema.shape, site: z.string(), approval: z.string().optional() })),
});
