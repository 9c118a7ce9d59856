import { arguedFrom } from '@perennial/domain/billing/fee/rules';
import { concessionSchema } from '@perennial/domain/contracts/concession/schema';
import { otherClauseFile } from '@perennial/domain/contracts/contract/other-clause/schema';
import { tiers } from '@perennial/domain/contracts/contract/phase/schema';
import { instalmentPeriods, serviceTerms } from '@perennial/domain/contracts/contract/rules';
import { periods, serviceKeys, zeroRules } from '@perennial/domain/contracts/entitlement/rules';
import { obligationsFile } from '@perennial/domain/contracts/obligation/clause';
import {
  clockGoals,
  clockKinds,
  pauseReasons,
  stepAudiences,
} from '@perennial/domain/contracts/sla/policy/rules';
import { faultClasses, impacts, levels, ticketTypes, urgencies } from '@perennial/domain/desk/ticket/rules';
import { policyIds } from '@perennial/domain/platform/approval/rules';
import { audiences, eventKinds, noticeChannels } from '@perennial/domain/platform/notice/rules';
import {
  contactSchema,
  deadlineChangeSchema,
  fieldChangeSchema,
  impactTotalsSchema,
  serviceHoursSchema,
} from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { fieldErrorSchema } from '@perennial/service-kit/route';
import { z } from 'zod';
import { runShape } from '../../../platform/run/api/index.ts';

export const contractVersionSchema = model('ContractVersion', {
  version: z.number(),
  effectiveFrom: instant,
  createdAt: instant,
  actor: z.string(),
  reason: z.string().nullable(),
  carries: z
    .number()
    .optional()
    .describe('It repeats this later amendment, with the changes of the version before it'),
});

export const impactRunSchema = model('ImpactRun', runShape);

export const impactSchema = model('Impact', {
  items: z.array(deadlineChangeSchema),
  totals: impactTotalsSchema,
  run: impactRunSchema.optional(),
});

export const slaTargetSchema = model('SlaTarget', {
  ms: z.number().optional(),
  workingDays: z.number().optional(),
  endOfDay: z.boolean().optional(),
  timeZone: z.string().optional().describe('Of a ticket’s same-day target that ends at midnight'),
});

export const escalationTimeSchema = model('EscalationTime', {
  pct: z.number().optional(),
  beforeMs: z.number().optional(),
  time: z.enum(['open', 'wall']).optional(),
  afterMs: z.number().optional(),
});

export const escalationAudienceSchema = model('EscalationAudience', {
  role: z.string().optional(),
  group: z.string().optional(),
  rota: z.string().optional(),
  person: z.string().optional(),
});

export const clockPolicySchema = model('ClockPolicy', {
  name: z.string(),
  kind: z.enum(clockKinds),
  target: slaTargetSchema,
  startsOn: z.union([z.enum(['opened', 'attached']), z.object({ group: z.string() })]),
  goal: z.enum(clockGoals),
  pausesOn: z.array(z.enum(pauseReasons)),
  warnAtPct: z.array(z.number()),
  steps: z.array(
    z.object({
      at: escalationTimeSchema,
      to: z.array(z.union([z.enum(stepAudiences), escalationAudienceSchema])),
    }),
  ),
  hours: serviceHoursSchema,
});

export const levelTermsSchema = model('LevelTerms', {
  clocks: z.array(clockPolicySchema),
  updateEveryMs: z.number().optional(),
});

export const creditAmountSchema = model('CreditAmount', {
  fixed: z.number().optional(),
  milliPct: z.number().optional(),
  period: z.enum(periods).optional(),
});

export const creditClauseSchema = model('CreditClause', {
  id: z.string(),
  on: z.object({
    clocks: z.array(z.string()).optional(),
    levels: z.array(z.enum(levels)).optional(),
    modules: z.array(z.string()).optional(),
  }),
  amount: creditAmountSchema,
  bands: z
    .array(
      z.object({ below: z.number().optional(), overMs: z.number().optional(), amount: creditAmountSchema }),
    )
    .optional(),
  perOverrun: z
    .object({ everyMs: z.number(), time: z.literal('wall').optional(), amount: creditAmountSchema })
    .optional(),
  alternative: z.object({ kind: z.literal('upgrade-guarantee'), note: z.string() }).optional(),
});

export const counterpartSchema = model('Counterpart', {
  customer: contactSchema,
  module: z.string(),
  vendor: z.object({ person: z.string() }),
  escalation: z.array(
    z.object({
      to: z.object({ person: z.string().optional(), role: z.string().optional() }),
      afterMs: z.number(),
    }),
  ),
});

export const contractSchema = model('Contract', {
  id: z.string(),
  title: z.string().optional(),
  customer: z.string(),
  titleZh: z.string().optional(),
  from: z.string(),
  to: z.string(),
  timeZone: z.string(),
  periods: z.enum(['contract', 'calendar']).optional(),
  sites: z.array(z.string()).optional(),
  instalments: z.enum(instalmentPeriods).optional(),
  paymentSchedule: z.array(z.object({ on: z.string(), milliPct: z.number() })).optional(),
  tax: z.object({ milliPct: z.number() }).optional(),
  paymentDays: z.number().optional(),
  signaturesOnly: z.boolean().optional(),
  annualFee: z.object({ currency: z.string(), amount: z.number() }).optional(),
  unentered: z
    .array(z.enum(serviceTerms))
    .optional()
    .describe('The terms that nobody has entered, and that are not agreed'),
  matrix: z.record(z.enum(impacts), z.record(z.enum(urgencies), z.enum(levels))),
  levels: z.object({
    P1: levelTermsSchema,
    P2: levelTermsSchema,
    P3: levelTermsSchema,
    P4: levelTermsSchema.optional(),
  }),
  phases: z
    .array(
      z.object({
        name: z.string(),
        nameZh: z.string().optional(),
        from: z.string(),
        to: z.string(),
        modules: z.union([z.literal('all'), z.array(z.string())]),
        tiers: z.array(z.enum(tiers)).optional(),
        levels: z.partialRecord(z.enum(levels), levelTermsSchema),
      }),
    )
    .optional(),
  approval: z.object({
    classes: z.array(z.enum(faultClasses)),
    types: z.array(z.enum(ticketTypes)),
    policy: z.enum(policyIds).optional(),
  }),
  autoCloseAfterMs: z.number(),
  reopenWithinMs: z.number(),
  notices: z
    .partialRecord(z.enum(eventKinds), z.partialRecord(z.enum(audiences), z.enum(noticeChannels)))
    .optional(),
  services: z
    .record(
      z.enum(serviceKeys),
      z.object({
        included: z.boolean(),
        entitlement: z.object({
          unit: z.enum(['unlimited', 'count', 'days', 'hours']),
          amount: z.number().optional(),
          per: z.enum(periods).optional(),
          factors: z.object({ evening: z.number(), weekend: z.number(), holiday: z.number() }).optional(),
          hours: serviceHoursSchema.optional(),
        }),
        atZero: z.enum(zeroRules),
        rate: z.number().optional(),
        exempt: z.array(z.string()).optional(),
        note: z.string().optional(),
      }),
    )
    .optional(),
  availability: z
    .object({ target: z.number(), per: z.enum(periods), weeklyWindows: z.boolean().optional() })
    .optional(),
  credits: z
    .object({
      clauses: z.array(creditClauseSchema),
      caps: z.object({
        month: z.number().optional(),
        year: z.number().optional(),
        monthPercent: z.number().optional(),
        yearPercent: z.number().optional(),
      }),
    })
    .optional(),
  feeAdjustment: z
    .object({
      atLeast: z.object({ milliPct: z.number() }).optional(),
      atMost: z.object({ milliPct: z.number() }).optional(),
      terms: z.array(
        z.object({
          id: z.string(),
          name: z.string().optional(),
          nameZh: z.string().optional(),
          milliPct: z.number().optional(),
          metric: z.enum(arguedFrom).optional(),
          bands: z
            .array(
              z.object({ milliPct: z.number(), from: z.number().optional(), fromMs: z.number().optional() }),
            )
            .optional(),
        }),
      ),
    })
    .optional(),
  counterparts: z.array(counterpartSchema).optional(),
  recovery: z.object({ rpo: z.string(), rto: z.string() }).optional(),
  obligations: obligationsFile.optional(),
  otherClauses: z.array(otherClauseFile).optional(),
  changeNotice: z
    .object({
      emergency: slaTargetSchema.optional(),
      change: slaTargetSchema.optional(),
      security: slaTargetSchema.optional(),
      feature: slaTargetSchema.optional(),
      regulation: slaTargetSchema.optional(),
      hours: serviceHoursSchema.optional(),
      acknowledgeWithin: slaTargetSchema.optional(),
    })
    .optional(),
  version: z.number(),
});

export const contractDetailSchema = model('ContractDetail', {
  ...contractSchema.shape,
  effectiveFrom: instant.optional(),
  coming: z
    .array(z.object({ version: z.number(), effectiveFrom: instant, changes: z.array(fieldChangeSchema) }))
    .optional()
    .describe('With `today`: the amendments that lie ahead'),
});

export const appliedContractSchema = model('AppliedContract', {
  ...contractSchema.shape,
  effectiveFrom: instant,
});

export const contractResultSchema = model('ContractResult', {
  warnings: z.array(fieldErrorSchema).optional(),
  contract: appliedContractSchema,
  items: z.array(deadlineChangeSchema).optional(),
  totals: impactTotalsSchema.optional(),
  diff: z.array(fieldChangeSchema),
  run: z.object({ id: z.string(), total: z.number() }).optional(),
  unchanged: z.boolean().optional().describe('In a dry run: it would make no new version'),
  created: z.boolean().optional(),
  statement: concessionSchema.shape.statement
    .optional()
    .describe('What the customer’s owner must sign first'),
  feeByYearEnd: z
    .object({ from: z.string(), date: z.string(), old: z.int(), next: z.int() })
    .optional()
    .describe('In a dry run: the fees of the contract years that it changes so far, before and after'),
  ownerMail: z
    .enum(['request', 'notice'])
    .optional()
    .describe('In a dry run: whether the customer’s owner will be asked to confirm it, or only notified'),
  mayRecordAgreed: z
    .boolean()
    .optional()
    .describe('Of a dry run: `agreed=true` would apply it without waiting for the owner'),
  approval: z.string().optional().describe('The approval that asks for that signature'),
});
