import { rollbackParties } from '@perennial/domain/contracts/entitlement/rules';
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { outcomes, runStates } from '@perennial/domain/delivery/migration/run/rules';
import { upgradeGates, upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { stagingStates, waveStates } from '@perennial/domain/delivery/upgrade/run/rules';
import { policyIds } from '@perennial/domain/platform/approval/rules';
import {
  actorSchema,
  componentChangesSchema,
  customerDrawSchema,
  customerRecordSchema,
  decisionSchema,
  gateApprovalShape,
  personRefSchema,
  phaseClockSchema,
  phaseHoursSchema,
  productVersionSchema,
} from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { temporalLinkFields } from '../../../platform/codec/api/index.ts';
import { siteCountsSchema } from './progress-responses.ts';
import { upgradeWarningSchema, upgradeWarningsSchema } from './report-responses.ts';
import { siteBlockerSchema } from './site-responses.ts';

export const upgradeFindingSchema = model('UpgradeFinding', {
  ...upgradeWarningSchema.shape,
  level: z.enum(['error', 'warning']),
  line: z.number().optional(),
});

export const upgradeLinksSchema = model('UpgradeLinks', {
  ...temporalLinkFields,
  self: z.string(),
  progress: z.string(),
  sites: z.string(),
  report: z.string(),
});

export const openedUpgradeSchema = model('OpenedUpgrade', {
  no: z.string(),
  planHash: z.string(),
  findings: z.array(upgradeFindingSchema),
  links: upgradeLinksSchema,
});

export const upgradeCheckSchema = model('UpgradeCheck', {
  components: componentChangesSchema.optional(),
  waves: z.array(
    z.object({
      name: z.string(),
      number: z.number(),
      sites: z.array(z.string()),
      earliest: z.object({ firstAt: instant, lastAt: instant }).optional(),
    }),
  ),
  planHash: z.string(),
  findings: z.array(upgradeFindingSchema),
});

export const upgradePhaseSchema = model('UpgradePhase', {
  ...phaseClockSchema.shape,
  phase: z.enum(upgradePhases),
});

export const waveSchema = model('Wave', {
  name: z.string(),
  state: z.enum(waveStates),
  number: z.number(),
  parallel: z.number(),
  soakMs: z.number(),
  maxFailed: z.number(),
  sites: siteCountsSchema,
  startedAt: instant.optional(),
  endedAt: instant.optional(),
  soakUntil: instant.optional(),
  stopReason: z.string().optional(),
  clock: phaseClockSchema.optional(),
  lateStartAt: instant.optional(),
});

export const upgradeApprovalSchema = model('UpgradeApproval', gateApprovalShape(upgradeGates));

export const upgradeSchema = model('Upgrade', {
  no: z.string(),
  title: z.string(),
  state: z.enum(runStates),
  phase: z.enum(upgradePhases),
  customer: z.string().optional(),
  isPart: z
    .literal(true)
    .optional()
    .describe('It has other customers too, so only the reader’s own sites are shown'),
  metered: z.literal(true).optional(),
  serviceRequest: customerRecordSchema.optional(),
  release: productVersionSchema,
  risk: z.enum(riskClasses),
  planHash: z.string(),
  planVersion: z.number(),
  terms: z.object({
    plannedMs: z.record(z.enum(upgradePhases), z.number()),
    hours: z.partialRecord(z.enum(upgradePhases), phaseHoursSchema).optional(),
    policies: z.object({
      plan: z.enum(policyIds).optional(),
      'pass-freeze': z.enum(policyIds).optional(),
      waiver: z.enum(policyIds).optional(),
    }),
    rehearsal: z.string(),
    startAt: instant.optional(),
  }),
  change: z.string().optional(),
  author: personRefSchema,
  phases: z.array(upgradePhaseSchema),
  waves: z.array(waveSchema),
  sites: siteCountsSchema,
  approvals: z.array(upgradeApprovalSchema),
  noticeUntil: instant.optional(),
  blockers: z.array(siteBlockerSchema),
  rehearsedMs: z.number().optional(),
  staging: z.enum(stagingStates).optional().describe('Whether the staging site follows the rollout'),
  pausedAt: instant.optional(),
  startMissedAt: instant.optional(),
  rollback: z
    .object({
      wave: z.number().optional(),
      reason: z.string(),
      by: actorSchema,
      calledAt: instant,
      causedBy: z.enum(rollbackParties).optional(),
      now: z.boolean(),
    })
    .optional(),
  abort: decisionSchema.optional(),
  outcome: z.enum(outcomes).optional(),
  nextDeadline: instant.optional(),
  openedAt: instant,
  updatedAt: instant,
  seq: z.number(),
  rev: z.number(),
  links: upgradeLinksSchema,
});

export const upgradeDetailSchema = model('UpgradeDetail', {
  ...upgradeSchema.shape,
  postponed: z
    .array(
      z.object({ site: z.string(), siteName: z.string().optional(), wave: z.number(), startsAt: instant }),
    )
    .optional(),
  warnings: upgradeWarningsSchema.optional(),
  entitlements: z.array(customerDrawSchema).optional(),
});
