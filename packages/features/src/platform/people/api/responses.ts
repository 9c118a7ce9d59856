import { erasureStates, reviewKinds, reviewStates } from '@perennial/domain/platform/erasure/rules';
import { roles } from '@perennial/domain/scope/rules';
import { statementSchema } from '@perennial/feature-kit/http/schemas';
import { instant, messageFields, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const invitationSchema = model('Invitation', {
  id: z.string(),
  person: z.string(),
  email: z.string(),
  expiresAt: instant,
  url: z.string().optional().describe('Only in the response to an invitation with `showLink`'),
});

export const roleGrantSchema = model('RoleGrant', {
  id: z.string(),
  customer: z.string().optional(),
  revokedAt: instant.optional(),
  from: z.string(),
  expiresAt: instant,
  person: z.string(),
  role: z.enum(roles),
  grantedBy: z.string(),
  reason: z.string(),
});

export const accountSchema = model('Account', {
  customer: z.string().optional(),
  roles: z.array(roleGrantSchema),
  signingSuspended: z.object({ since: instant, by: z.string(), reason: z.string() }).optional(),
  lockedUntil: instant.optional(),
  account: z.string(),
  person: z.string(),
  email: z.string(),
});

export const erasureDecisionSchema = model('ErasureDecision', {
  at: instant,
  by: z.string(),
  reason: z.string().optional(),
});

export const retainedDataSchema = model('RetainedData', {
  what: z.enum([
    'signatures',
    'signature-challenges',
    'audit-events',
    'roles-and-training',
    'attachment-bytes',
    'workflow-histories',
    'search-terms',
    'unreviewed',
    'kept-on-review',
  ]),
  count: z.number().optional(),
  why: statementSchema,
});

const reviewFields = {
  review: z
    .object({ open: z.number(), ticked: z.number(), erased: z.number(), kept: z.number() })
    .optional()
    .describe('The items of the review list. An erasure can be `done` while some are open'),
  byText: z.boolean().optional().describe('It began under a release that replaced every matching text'),
};

const place = { record: z.string(), customer: z.string().optional(), field: z.string() };

export const reviewItemSchema = model('ErasureItem', {
  id: z.string(),
  ...place,
  kind: z.enum(reviewKinds),
  excerpt: z.string().optional(),
  state: z.enum(reviewStates),
});

export const earlierChangeSchema = model('EarlierErasureChange', {
  person: z.string(),
  ...place,
  excerpt: z.string(),
});

export const erasureSchema = model('Erasure', {
  state: z.enum(erasureStates),
  doneAt: instant.optional(),
  cancelled: erasureDecisionSchema.optional(),
  confirmed: erasureDecisionSchema.optional(),
  asked: erasureDecisionSchema,
  person: z.string(),
  name: z.string().optional().describe('Only before the erasure is confirmed'),
  counts: z.record(z.string(), z.number()),
  remaining: z.array(z.string()),
  retained: z.array(retainedDataSchema),
  ...reviewFields,
  error: z.string().optional(),
});

export const dutySchema = z.object({
  code: z.enum([
    'ticket.assigned',
    'approval.open',
    'group.lead',
    'person.manager',
    'rota.only',
    'rota.member',
    'contract.names',
    'record.owner',
    'site.accountManager',
  ]),
  subject: z.string(),
  message: z.string(),
  ...messageFields,
});

export const erasurePreviewSchema = model('ErasurePreview', {
  state: z.enum(['none', ...erasureStates]),
  doneAt: instant.optional(),
  cancelled: erasureDecisionSchema.optional(),
  confirmed: erasureDecisionSchema.optional(),
  asked: erasureDecisionSchema.optional(),
  person: z.string(),
  name: z.string().optional().describe('Only before the erasure is confirmed'),
  counts: z.record(z.string(), z.number()).optional(),
  remaining: z.array(z.string()).optional(),
  retained: z.array(retainedDataSchema).optional(),
  ...reviewFields,
  error: z.string().optional(),
  obstacles: z.array(dutySchema).optional(),
});
