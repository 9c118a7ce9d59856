/** Response schemas that several features share. */

import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { clockKinds } from '@perennial/domain/contracts/sla/policy/rules';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { accountChangeKinds } from '@perennial/domain/platform/people/account-change';
import { verdicts } from '@perennial/domain/platform/signature/rules';
import { roles } from '@perennial/domain/scope/rules';
import { instant, jsonObject, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const deadlineChangeSchema = model('DeadlineChange', {
  kind: z.enum(clockKinds),
  state: z.enum(['planned', 'done', 'failed']),
  level: z.enum(levels),
  customer: z.string(),
  oldDueAt: instant.nullable(),
  newDueAt: instant.nullable(),
  clock: z.string(),
  ticket: z.string(),
  error: z.string().optional(),
  note: z.string().optional(),
});

export const versionRefSchema = model('VersionRef', { id: z.string(), version: z.number() });

export const fieldChangeSchema = model('FieldChange', {
  path: z.string(),
  old: z.unknown().optional(),
  new: z.unknown().optional(),
});

export const impactTotalsSchema = model('ImpactTotals', {
  tickets: z.number(),
  clocks: z.number(),
  later: z.number(),
  earlier: z.number(),
});

export const serviceHoursSchema = model('ServiceHours', {
  id: z.string().optional(),
  kind: z.enum(['24x7', 'weekdays', 'calendar']),
  tz: z.string().optional(),
  from: z.string().optional(),
  to: z.string().optional(),
  version: z.number().optional(),
});

export const contactSchema = model('Contact', {
  name: z.string(),
  email: z.string().optional(),
  phone: z.string().optional(),
});

export const personRefSchema = model('PersonRef', { id: z.string(), name: z.string() });

export const statementSchema = model('Statement', { 'zh-CN': z.string(), en: z.string() });

const lines = z.array(z.string());

const summaryTextSchema = model('SummaryText', {
  title: z.string(),
  request: z.string().describe('What the signer agrees to'),
  brief: lines.optional().describe('The main points. Where they exist, the sections are folded'),
  requester: z.string().optional(),
  customer: z.string().optional().describe('The customer’s name'),
  changes: lines,
  money: lines,
  time: lines,
  risk: lines,
  unchecked: lines.describe('What was not checked'),
  refusal: lines.describe('What happens if it is refused'),
});

export const summarySchema = model('ApprovalSummary', { 'zh-CN': summaryTextSchema, en: summaryTextSchema })
  .optional()
  .describe('What signers read and sign. If it is absent, the statement serves as the summary');

export const recordRefSchema = model('RecordRef', {
  id: z.string(),
  type: z.string(),
  version: z.number(),
  hash: z.string(),
});

export const seatSchema = model('Seat', {
  role: z.enum(roles),
  count: z.number(),
  required: z.boolean().optional(),
});

export const signatureSummarySchema = model('SignatureSummary', {
  by: personRefSchema,
  role: z.enum(roles),
  verdict: z.enum(verdicts),
  at: instant,
});

export const entitlementDrawSchema = model('EntitlementDraw', {
  uncovered: z.number().optional(),
  billed: z
    .object({
      units: z.number(),
      rate: z.number().optional(),
      amount: z.number().optional(),
      currency: z.string().optional(),
    })
    .optional(),
  drawn: z.number().optional(),
  service: z.enum(serviceKeys),
  unit: z.enum(['count', 'days', 'hours', 'unlimited']),
  period: z.string(),
  reserved: z.number(),
});

export const localizedTextSchema = model('LocalizedText', { zh: z.string(), en: z.string() });

export const componentChangesSchema = model('ComponentChanges', {
  since: z.string(),
  added: z.array(z.object({ name: z.string(), version: z.string() })),
  removed: z.array(z.object({ name: z.string(), version: z.string() })),
  updated: z.array(z.object({ name: z.string(), from: z.string(), to: z.string() })),
});

export const completionSchema = model('Completion', { at: instant, by: z.string(), note: z.string() });

export const productVersionSchema = model('ProductVersion', { product: z.string(), version: z.string() });

export const customerRecordSchema = model('CustomerRecord', { no: z.string(), customer: z.string() });

export const customerDrawSchema = model('CustomerDraw', {
  ...entitlementDrawSchema.shape,
  customer: z.string(),
});

export const actorRefSchema = model('ActorRef', { id: z.string(), kind: z.string() });

export const auditRecordRefSchema = model('AuditRecordRef', {
  id: z.string(),
  type: z.string(),
  hash: z.string(),
  rev: z.number(),
});

export const auditCauseSchema = model('AuditCause', {
  workflowId: z.string().optional(),
  runId: z.string().optional(),
  activityId: z.string().optional(),
  requestId: z.string().optional(),
});

export const storedPlanSchema = model('StoredPlan', {
  version: z.number(),
  plan: jsonObject,
  hash: z.string(),
  text: z.string(),
  createdAt: instant,
  by: z.string(),
});

export const actorSchema = model('Actor', {
  id: z.string(),
  kind: z.enum(['key', 'person', 'customer', 'system', 'alert']),
});

export const decisionSchema = model('Decision', { at: instant, by: actorSchema, reason: z.string() });

export const intervalSchema = model('Interval', { from: instant, to: instant });

export const phaseDueSchema = model('PhaseDue', { warningAt: instant, dueAt: instant, escalatesAt: instant });

export const phaseHoursSchema = model('PhaseHours', {
  hours: serviceHoursSchema,
  workingDays: z.number().optional(),
});

export const phaseClockSchema = model('PhaseClock', {
  hours: serviceHoursSchema.optional(),
  workingDays: z.number().optional(),
  plannedMs: z.number(),
  startedAt: instant,
  pausedMs: z.number(),
  pauses: z.array(intervalSchema).optional(),
  due: phaseDueSchema.optional(),
  endedAt: instant.optional(),
  warnedAt: instant.optional(),
  lateAt: instant.optional(),
  escalatedAt: instant.optional(),
});

/** An approval that a migration or an upgrade has requested at one of its gates. */
export const gateApprovalShape = <const Gates extends readonly string[]>(gates: Gates) => ({
  no: z.string(),
  state: z.enum(['approved', 'rejected', 'executing', 'withdrawn', 'pending', 'expired']),
  gate: z.enum(gates),
  attempt: z.number(),
  policy: z.string(),
  planHash: z.string(),
  at: instant,
  mayNotExecute: z.array(z.string()),
  begun: z.boolean().optional(),
  replaced: z.literal(true).optional(),
});

export const usedKeySchema = z
  .object({ id: z.string(), name: z.string() })
  .optional()
  .describe('The API key that acted for the person');

export const accountChangeSchema = model('AccountChange', {
  person: z.string(),
  kind: z.enum(accountChangeKinds),
  at: instant,
  by: z.string(),
});
