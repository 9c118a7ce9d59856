import { approvalStates, presets } from '@perennial/domain/platform/approval/rules';
import { authentications, meanings, purposes, verdicts } from '@perennial/domain/platform/signature/rules';
import { roles } from '@perennial/domain/scope/rules';
import {
  accountChangeSchema,
  personRefSchema,
  recordRefSchema,
  seatSchema,
  statementSchema,
  summarySchema,
  versionRefSchema,
} from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const signatureManifestSchema = model('SignatureManifest', {
  tenant: z.string(),
  v: z.literal(1),
  approval: z.string(),
  purpose: z.enum(purposes),
  signer: z.object({
    id: z.string(),
    name: z.string(),
    customer: z.string().optional(),
    role: z.enum(roles),
  }),
  onBehalfOf: personRefSchema.optional(),
  meaning: z.enum(meanings),
  verdict: z.enum(verdicts),
  reason: z.string().optional(),
  statement: statementSchema,
  summary: summarySchema,
  record: recordRefSchema,
  policy: versionRefSchema,
  authentication: z.enum(authentications),
  credential: z.string().optional(),
  at: instant,
  workflow: z.object({ id: z.string(), runId: z.string() }),
  nonce: z.string(),
});

const factSchema = model('ApprovalFact', {
  label: z.string(),
  lines: z.array(z.string()),
  files: z.array(z.object({ name: z.string(), path: z.string() })).optional(),
});

const basis = z
  .object({ 'zh-CN': z.array(factSchema), 'en': z.array(factSchema) })
  .optional()
  .describe('The risk class, reason and evidence of the subject as text, if the caller may read the subject');

export const challengeSchema = model('Challenge', {
  basis,
  passkey: z
    .object({
      allowCredentials: z.array(
        z.object({ id: z.string(), type: z.string(), transports: z.array(z.string()) }),
      ),
      userVerification: z.string(),
      rpId: z.string().optional(),
      challenge: z.string(),
    })
    .optional(),
  manifest: signatureManifestSchema,
  statement: statementSchema,
  hash: z.string(),
  challenge: z.string(),
  expiresAt: instant,
});

export const approvalPolicySchema = model('ApprovalPolicy', {
  id: z.string(),
  version: z.number(),
  seats: z.array(seatSchema),
  need: z.number().optional(),
  meaning: z.enum(meanings),
  remindEveryMs: z.number().optional(),
  deadline: z
    .object({ afterMs: z.number(), outcome: z.enum(['reject', 'escalate']), to: z.enum(roles).optional() })
    .optional(),
  delegation: z.object({ maxMs: z.number() }).optional(),
  validForMs: z.number().optional(),
  breakGlass: z
    .object({ roles: z.array(z.enum(roles)), reviewers: z.array(z.enum(roles)), reviewWithinMs: z.number() })
    .optional(),
  retrospective: z.literal(true).optional(),
  executorMayBeAuthor: z.boolean().optional(),
  preset: z.enum(presets).optional().describe('Set if the vendor’s preset adapted the policy'),
  confirmable: z.literal(true).optional().describe('The customer’s owner may confirm with a mailed code'),
  barred: z.array(z.string()).optional().describe('People besides the author who may not sign'),
});

export const signatureSchema = model('Signature', {
  id: z.string(),
  accountChanges: z
    .array(accountChangeSchema)
    .optional()
    .describe('What the vendor had changed in the signer’s account before. Only when one approval is read'),
  void: z
    .object({
      at: instant,
      why: z.enum(['revoked', 'record-changed']),
      by: z.string(),
    })
    .optional(),
  at: instant,
  by: personRefSchema,
  onBehalfOf: personRefSchema.optional(),
  role: z.enum(roles),
  purpose: z.enum(purposes),
  meaning: z.enum(meanings),
  verdict: z.enum(verdicts),
  reason: z.string().optional(),
  authentication: z.enum(authentications),
});

export const delegationSchema = model('Delegation', {
  since: instant,
  until: instant,
  from: personRefSchema,
  to: personRefSchema,
  role: z.enum(roles),
  reason: z.string(),
});

export const emergencyReviewSchema = model('EmergencyReview', {
  at: instant,
  signature: z.string(),
  by: personRefSchema,
  verdict: z.enum(verdicts),
  reason: z.string().optional(),
});

export const emergencyApprovalSchema = model('EmergencyApproval', {
  reviewDueAt: instant,
  overdueAt: instant.optional(),
  review: emergencyReviewSchema.optional(),
  at: instant,
  signature: z.string(),
  by: personRefSchema,
  reason: z.string(),
});

export const retrospectiveSchema = model('Retrospective', {
  reviewDueAt: instant,
  overdueAt: instant.optional(),
  review: emergencyReviewSchema.optional(),
});

export const approvalSchema = model('Approval', {
  no: z.string(),
  tenant: z.string(),
  title: z.string(),
  state: z.enum(approvalStates),
  customer: z.string(),
  closed: z.boolean(),
  waitsForMe: z.boolean(),
  policy: approvalPolicySchema,
  signatures: z.array(signatureSchema),
  delegations: z.array(delegationSchema),
  window: z.object({ from: instant, to: instant }).optional(),
  breakGlass: emergencyApprovalSchema.optional(),
  retrospective: retrospectiveSchema.optional(),
  openedAt: instant,
  updatedAt: instant,
  approvedAt: instant.optional(),
  deadline: instant.optional(),
  subject: z.object({ id: z.string(), type: z.string() }),
  gate: z.string(),
  attempt: z.number(),
  statement: statementSchema,
  summary: summarySchema,
  record: recordRefSchema,
  author: personRefSchema,
  executor: personRefSchema.optional(),
  missing: z.array(seatSchema),
  seq: z.number(),
  rev: z.number(),
  links: z.object({ self: z.string() }),
});

export const approvalDetailSchema = model('ApprovalDetail', {
  ...approvalSchema.shape,
  basis,
  ownerUrl: z
    .string()
    .optional()
    .describe('For a signed-in owner: the page on which they confirm, or enrol to sign'),
  outdated: z.string().optional().describe('Why it can only be rejected, if its subject has changed'),
  unfillable: z
    .array(seatSchema)
    .optional()
    .describe('The seats that nobody can fill, if they block the approval'),
});

export const signerCheckSchema = model('SignerCheck', {
  seats: z.array(seatSchema).describe('The seats that a request would have now'),
  preset: z.enum(presets).optional(),
  unfillable: z.array(seatSchema).describe('Empty if a quorum can be reached'),
  alternative: z.array(seatSchema).optional().describe('Seats that could all be filled instead'),
});

export const signedApprovalSchema = model('SignedApproval', {
  ...approvalSchema.shape,
  signature: z.string(),
});
