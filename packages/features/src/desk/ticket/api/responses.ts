import {
  clockGoals,
  clockKinds,
  pauseReasons,
  stepAudiences,
} from '@perennial/domain/contracts/sla/policy/rules';
import { clockRevisionReasons, clockStates } from '@perennial/domain/contracts/sla/rules';
import { fieldSources } from '@perennial/domain/desk/ticket/context/rules';
import {
  checkKinds,
  commandNames,
  faultClasses,
  holdTargets,
  impacts,
  levels,
  replyOutcomes,
  requestKinds,
  ticketChannels,
  ticketStates,
  ticketTypes,
  urgencies,
} from '@perennial/domain/desk/ticket/rules';
import { turns } from '@perennial/domain/desk/ticket/turn/rules';
import { policyIds } from '@perennial/domain/platform/approval/rules';
import { eventKinds } from '@perennial/domain/platform/notice/rules';
import {
  contactSchema,
  entitlementDrawSchema,
  fieldChangeSchema,
  seatSchema,
  serviceHoursSchema,
  signatureSummarySchema,
  versionRefSchema,
} from '@perennial/feature-kit/http/schemas';
import { instant, jsonObject, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import {
  counterpartSchema,
  escalationAudienceSchema,
  escalationTimeSchema,
  slaTargetSchema,
} from '../../../contracts/contract/api/index.ts';
import { temporalLinkFields } from '../../../platform/codec/api/index.ts';

export const timelineEventSchema = model('TimelineEvent', {
  kind: z.enum(eventKinds),
  actor: z.object({ id: z.string(), name: z.string().optional(), kind: z.string(), role: z.string() }),
  at: instant,
  notedAt: instant,
  seq: z.number(),
  visibility: z.enum(['public', 'internal']),
  data: jsonObject,
  changes: z.array(fieldChangeSchema),
  reason: z.string().optional(),
  requestId: z.string().optional(),
});

export const clockSchema = model('Clock', {
  name: z.string(),
  kind: z.enum(clockKinds),
  state: z.enum(clockStates),
  level: z.enum(levels),
  revision: z.number(),
  overrunMs: z.number().optional(),
  breachedAt: instant.optional(),
  stoppedAt: instant.optional(),
  targetMs: z.number(),
  elapsedMs: z.number(),
  remainingMs: z.number(),
  provisional: z.boolean().optional(),
  missingHolidayYears: z.array(z.number()).optional(),
  goal: z.enum(clockGoals),
  startedAt: instant,
  dueAt: instant.nullable(),
});

export const clockDetailSchema = model('ClockDetail', {
  ...clockSchema.shape,
  warnings: z.array(z.object({ pct: z.number(), at: instant.nullable(), fired: z.boolean() })),
  revisions: z.array(
    z.object({
      revision: z.number(),
      at: instant,
      actor: z.string(),
      reason: z.enum(clockRevisionReasons),
      oldDueAt: instant.nullable(),
      newDueAt: instant.nullable(),
    }),
  ),
  exchanges: z.object({ count: z.number(), worstMs: z.number() }).optional(),
  policy: z.object({ phase: z.string().optional(), contract: z.string(), version: z.number() }),
  target: slaTargetSchema,
  hours: serviceHoursSchema,
  pausesOn: z.array(z.enum(pauseReasons)),
  pauses: z.array(
    z.object({
      from: z.string(),
      to: z.string().nullable(),
      on: z.enum(['customer', 'window', 'vendor', 'approving', 'verifying', 'resolved']),
      reason: z.string(),
      by: z.string(),
    }),
  ),
  steps: z.array(
    z.object({
      at: escalationTimeSchema,
      to: z.array(z.union([z.enum(stepAudiences), escalationAudienceSchema])),
      dueAt: instant.nullable(),
      fired: z.boolean(),
    }),
  ),
});

export const ticketClocksSchema = model('TicketClocks', {
  items: z.array(clockDetailSchema),
  asOf: instant.optional(),
});

export const clockEntrySchema = model('ClockEntry', {
  kind: z.enum(['closed', 'paused', 'counted']),
  countedMs: z.number(),
  totalMs: z.number(),
  ahead: z.boolean(),
  window: z
    .object({
      name: z.string().optional(),
      kind: z.enum(['24x7', 'earlier', 'week', 'special', 'make-up']),
      nameZh: z.string().optional(),
      date: z.string(),
    })
    .optional(),
  pause: z
    .object({
      reason: z.string(),
      by: z.string(),
      on: z.enum(['customer', 'window', 'vendor', 'approving', 'verifying', 'resolved']),
    })
    .optional(),
  closed: z
    .object({
      name: z.string().optional(),
      kind: z.enum(['outside', 'weekly', 'holiday', 'annual-holiday', 'break']),
      nameZh: z.string().optional(),
      date: z.string().optional(),
      until: z.string().optional(),
    })
    .optional(),
  from: z.string(),
  to: z.string(),
});

export const clockExplanationSchema = model('ClockExplanation', {
  ...clockDetailSchema.shape,
  entries: z.array(clockEntrySchema),
  calendar: versionRefSchema.optional(),
});

export const ticketExplanationSchema = model('TicketExplanation', {
  ticket: z.string(),
  asOf: instant,
  clocks: z.array(clockExplanationSchema),
});

export const ticketContextSchema = model('TicketContext', {
  routing: z.record(z.string(), z.string()).optional(),
  automatedChecks: z.array(z.object({ id: z.string(), kind: z.enum(checkKinds) })).optional(),
  rollbackSteps: z.array(z.string()).optional(),
  lastChange: z.object({ no: z.string(), at: instant, what: z.string() }).optional(),
  siteName: z.string(),
  timeZone: z.string(),
  installedVersion: z.string().optional(),
  database: z.string().optional(),
  modules: z.array(z.string()),
  interfaces: z.array(
    z.object({ id: z.string(), kind: z.string(), owner: z.string(), lastChange: z.string().optional() }),
  ),
  openTickets: z.array(z.string()),
  runningWork: z.array(z.string()),
  dataScope: z.string().optional(),
  counterpart: counterpartSchema.optional(),
});

export const pendingApprovalSchema = model('PendingApproval', {
  no: z.string().optional(),
  since: instant,
  attempt: z.number(),
  role: z.literal('lead').optional(),
  policy: z.enum(policyIds).optional(),
  missing: z.array(seatSchema).optional(),
  signed: z.array(signatureSummarySchema).optional(),
  waitsForMe: z.boolean().optional(),
  links: z.object({ self: z.string() }).optional(),
});

const source = z.enum(fieldSources);

export const ticketSchema = model('Ticket', {
  no: z.string(),
  title: z.string(),
  type: z.enum(ticketTypes),
  state: z.enum(ticketStates),
  turn: z.enum(turns).describe('Who must act next. `reply`: the customer waits for a reply from staff'),
  level: z.enum(levels),
  site: z.string(),
  customer: z.string(),
  contract: versionRefSchema,
  enteredAt: instant
    .optional()
    .describe('When staff entered it, if they gave an earlier time of report as `openedAt`'),
  imported: z
    .object({
      source: z.string(),
      id: z.string(),
      aliases: z.array(z.string()).optional(),
      openedAt: instant,
      at: instant,
    })
    .optional()
    .describe('The number and opening time in the old system. Imported history has an empty contract ID.'),
  levelReason: z.string().optional(),
  description: z.string(),
  module: z.string(),
  impact: z.enum(impacts),
  urgency: z.enum(urgencies),
  channel: z.enum(ticketChannels),
  requester: contactSchema,
  attachments: z.array(z.string()),
  tags: z.array(z.string()).optional().describe('Staff only'),
  watchers: z.array(z.string()).optional().describe('Staff only'),
  linked: z.array(z.string()).optional().describe('Numbers of related tickets. Staff only'),
  majorIncident: z.string().optional().describe('Staff only'),
  inbound: z.string().optional().describe('The id of the inbound message that opened it. Staff only'),
  needsTriage: z.boolean().optional().describe('Site, module or priority are defaults. Staff only'),
  sources: z
    .object({ site: source, module: source, impact: source, dataScope: source })
    .describe('Where each value came from. A field whose source is `unknown` holds a default'),
  refiledFrom: z.string().optional().describe('The cancelled ticket that it replaces. Staff only'),
  refiledAs: z.string().optional().describe('The ticket that replaces it. Staff only'),
  replyChannel: z.string().optional().describe('Where answers go, if not by email. Staff only'),
  ownTargets: z
    .literal(true)
    .optional()
    .describe('Its clocks run on the vendor’s own targets, not on an agreed SLA'),
  run: z
    .string()
    .optional()
    .describe('The work that it belongs to, such as a migration. No quarterly report counts it'),
  uncovered: z.boolean().optional().describe('Opened after the contract had ended, so it has no SLA'),
  unverified: z.boolean().optional().describe('The channel could not prove who opened it'),
  cc: z.array(z.string()).optional(),
  mergedInto: z.string().optional(),
  mergedFrom: z.array(z.string()).optional(),
  openedBy: z.string().optional(),
  class: z.enum(faultClasses).optional(),
  requestKind: z.enum(requestKinds).optional(),
  requestType: z.object({ no: z.string().optional(), name: z.string() }).optional(),
  fields: z.record(z.string(), z.string()).optional().describe('Values of custom fields, by key'),
  fieldLabels: z.record(z.string(), z.string()).optional(),
  estimate: z.object({ hours: z.number(), note: z.string().optional() }).optional(),
  assignee: z.string().optional(),
  group: z.string().optional(),
  context: ticketContextSchema,
  plan: z
    .object({
      at: instant,
      nextSteps: z.array(z.object({ by: z.string(), what: z.string(), owner: z.string() })),
      plan: z.string(),
      rollback: z.string().optional(),
      replacement: z.string().optional(),
      none: z.string().optional(),
      by: z.string(),
    })
    .optional(),
  workaround: z.object({ at: instant, what: z.string(), confirmedBy: z.string() }).optional(),
  fix: z
    .object({
      proposedAt: instant,
      appliedAt: instant.optional(),
      checks: z.array(
        z.object({
          kind: z.enum(checkKinds),
          at: instant,
          result: z.enum(['inconclusive', 'pass', 'fail']),
          by: z.string(),
          automated: z.boolean(),
          check: z.string().optional(),
          note: z.string().optional(),
          evidence: z.string().optional(),
        }),
      ),
      attempt: z.number(),
      summary: z.string(),
      rollback: z.object({ step: z.string().optional(), instructions: z.string().optional() }).optional(),
      proposedBy: z.string(),
      approval: z
        .object({
          no: z.string(),
          at: z.number(),
          mayNotExecute: z.array(z.string()),
          begun: z.literal(true).optional(),
        })
        .optional(),
    })
    .optional(),
  changeRecord: z
    .object({
      what: z.string().optional(),
      impact: z.string().optional(),
      prevention: z.string().optional(),
      noChange: z.string().optional(),
    })
    .optional(),
  hold: z
    .object({
      since: instant,
      on: z.enum(holdTargets),
      reason: z.string(),
      from: z.enum(ticketStates),
      until: instant.optional().describe('The end of the maintenance window, when the ticket resumes'),
      unagreed: z
        .literal(true)
        .optional()
        .describe('The site has no agreed maintenance window, so no clock is paused'),
    })
    .optional(),
  pendingApproval: pendingApprovalSchema.optional(),
  pendingRollback: z.object({ since: instant, instructions: z.string() }).optional(),
  unreadSince: instant.optional(),
  undeliveredSince: instant
    .optional()
    .describe('A message has not reached the customer, so the ticket does not close by itself. Staff only'),
  escalation: z.object({ step: z.number(), to: z.string().optional() }).optional(),
  rating: z.number().optional(),
  acceptedByStaff: z
    .boolean()
    .optional()
    .describe('Staff entered the acceptance, so `rating` counts in no figure'),
  work: z
    .array(
      z.object({
        from: z.string(),
        to: z.string(),
        by: z.string(),
        note: z.string().optional(),
        source: z.string().optional().describe('The visit or remote session'),
      }),
    )
    .optional(),
  milestones: z.record(z.string(), z.string()),
  clocks: z.array(clockSchema),
  openedAt: instant,
  updatedAt: instant,
  seq: z.number(),
  rev: z.number(),
  next: z.array(z.enum(commandNames)),
  links: z.object({ ...temporalLinkFields, self: z.string(), timeline: z.string() }),
});

export const ticketDetailSchema = model('TicketDetail', {
  ...ticketSchema.shape,
  offer: z
    .object({
      commands: z.array(z.enum(commandNames)),
      choices: z
        .record(z.string(), z.array(z.string()))
        .describe(
          'The accepted levels, types and clocks, by command. For `correct`: which of `sources` can change',
        ),
      replyOutcomes: z.array(z.enum(replyOutcomes)),
      holdAfterReply: z
        .boolean()
        .describe('Whether a `reply` step and then `hold` are accepted, as on a new ticket'),
      fix: z.boolean(),
      refile: z.boolean(),
    })
    .optional()
    .describe('Everything that the caller can do now. `next` has only the main commands'),
  replyReaders: z
    .array(z.string())
    .optional()
    .describe('Who is sent a public reply. For those who can write one'),
  entitlement: entitlementDrawSchema.optional(),
  files: z
    .array(z.object({ sha256: z.string(), name: z.string(), type: z.string(), bytes: z.number() }))
    .optional()
    .describe('`attachments`, with their names'),
  names: z
    .record(z.string(), z.string())
    .optional()
    .describe('Names of the people whom the ticket has by id'),
});
