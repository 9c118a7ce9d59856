import { laterWriteStates } from '@perennial/domain/delivery/migration/back/rules';
import { coveredKinds } from '@perennial/domain/delivery/migration/coverage/rules';
import { phases } from '@perennial/domain/delivery/migration/plan/rules';
import { heldRowStates } from '@perennial/domain/delivery/migration/row/rules';
import { objectKinds } from '@perennial/domain/delivery/migration/schema-info/rules';
import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import { approvalStates, presets } from '@perennial/domain/platform/approval/rules';
import {
  authentications,
  meanings,
  purposes,
  verdicts as signatureVerdicts,
} from '@perennial/domain/platform/signature/rules';
import { roles } from '@perennial/domain/scope/rules';
import {
  actorRefSchema,
  auditCauseSchema,
  auditRecordRefSchema,
  fieldChangeSchema,
  intervalSchema,
  personRefSchema,
  recordRefSchema,
  seatSchema,
  statementSchema,
  summarySchema,
} from '@perennial/feature-kit/http/schemas';
import { codeFields, evidenceFields, instant, jsonObject, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import {
  approvalPolicySchema,
  delegationSchema,
  emergencyApprovalSchema,
  retrospectiveSchema,
} from '../../../../platform/approval/api/index.ts';
import { businessTotalSchema, caveats, excludedSchema, reconciliationSchema } from './reconciliation.ts';
import {
  cleanUpSchema,
  migrationSchema,
  migrationTicketSchema,
  replacedTableSchema,
  ruleCountSchema,
} from './run.ts';

export const tableCheckSchema = model('TableCheck', {
  id: z.string(),
  level: z.enum(['L0', 'L1', 'L2', 'L3']),
  ...evidenceFields,
  verdict: z.enum(verdicts),
});

export const proofCoverageSchema = model('ProofCoverage', {
  counts: z.array(
    z.object({
      kind: z.enum(coveredKinds),
      total: z.number(),
      compared: z.number(),
      derived: z.number().optional().describe('Read by a query, whose result is compared'),
      excluded: z.number(),
      unverified: z.number(),
    }),
  ),
  limits: caveats.describe('What the proof does not cover'),
  notices: caveats,
});

export const proofSchema = model('Proof', {
  no: z.string(),
  id: z.string().optional(),
  why: z.string().optional(),
  ...codeFields('why'),
  planHash: z.string(),
  report: z.string(),
  verdict: z.enum(verdicts),
  differences: z.array(
    z.object({ path: z.string(), reported: z.unknown().optional(), recomputed: z.unknown().optional() }),
  ),
  faults: z.array(z.string()),
  coverage: proofCoverageSchema.optional(),
  results: z.array(
    z.object({
      ...tableCheckSchema.shape,
      summary: z.string().optional(),
      summaryCode: z.string().optional(),
      summaryParams: jsonObject.optional(),
      table: z.string().optional(),
    }),
  ),
});

export const rowAccountSchema = model('RowAccount', {
  read: z.number(),
  written: z.number(),
  quarantined: z.number(),
  merged: z.number(),
  balanced: z.boolean(),
});

export const rowAccountsSchema = model('RowAccounts', {
  tables: z.array(z.object({ ...rowAccountSchema.shape, name: z.string() })),
  total: rowAccountSchema,
});

export const storedSignatureSchema = model('StoredSignature', {
  id: z.string(),
  by: personRefSchema,
  onBehalfOf: personRefSchema.optional(),
  role: z.enum(roles),
  purpose: z.enum(purposes),
  meaning: z.enum(meanings),
  verdict: z.enum(signatureVerdicts),
  reason: z.string().optional(),
  authentication: z.enum(authentications),
  at: instant,
  void: z.object({ at: instant, why: z.enum(['revoked', 'record-changed']), by: z.string() }).optional(),
});

export const storedApprovalSchema = model('StoredApproval', {
  no: z.string(),
  tenant: z.string(),
  title: z.string(),
  state: z.enum(approvalStates),
  customer: z.string(),
  subject: z.object({ id: z.string(), type: z.string() }),
  gate: z.string(),
  attempt: z.number(),
  statement: statementSchema,
  summary: summarySchema,
  record: recordRefSchema,
  policy: approvalPolicySchema,
  author: personRefSchema,
  executor: personRefSchema.optional(),
  window: intervalSchema.optional(),
  signatures: z.array(storedSignatureSchema),
  delegations: z.array(delegationSchema),
  breakGlass: emergencyApprovalSchema.optional(),
  retrospective: retrospectiveSchema.optional(),
  missing: z.array(seatSchema),
  openedAt: instant,
  updatedAt: instant,
  lastRemindedAt: instant.optional(),
  escalatedAt: instant.optional(),
  approvedAt: instant.optional(),
  seq: z.number(),
  workflow: z.object({ id: z.string(), runId: z.string().optional() }),
  rev: z.number(),
});

export const runAuditEventSchema = model('RunAuditEvent', {
  tenant: z.string(),
  customer: z.string().optional(),
  record: auditRecordRefSchema,
  at: instant,
  cause: auditCauseSchema,
  actor: actorRefSchema,
  changes: z.array(fieldChangeSchema),
  action: z.string(),
  stream: z.string(),
  seq: z.number(),
  v: z.literal(1),
  prev: z.string(),
  reason: z.string().nullable().optional(),
});

export const planVersionSchema = model('PlanVersion', {
  version: z.number(),
  hash: z.string(),
  at: instant,
  by: z.string(),
  reason: z.string().optional(),
  tables: z.number(),
  columns: z.number(),
  rules: z.number(),
  invariants: z.number(),
});

export const reportSignatureSchema = model('ReportSignature', {
  by: personRefSchema,
  onBehalfOf: personRefSchema.optional(),
  role: z.string(),
  meaning: z.enum(meanings),
  verdict: z.enum(signatureVerdicts),
  reason: z.string().optional(),
  authentication: z.enum(authentications),
  at: instant,
  void: z.string().optional(),
});

export const migrationDocumentSchema = model('MigrationDocument', {
  no: z.string(),
  title: z.string(),
  state: z.enum(['rolled-back', 'closed', 'aborted', 'interim']),
  site: z.string(),
  customer: z.string(),
  v: z.literal(1),
  author: personRefSchema,
  asOf: instant,
  reason: z.string().optional(),
  sourceFiles: z.array(z.object({ name: z.string(), bytes: z.number(), sha256: z.string() })).optional(),
  replaces: z.object({ no: z.string(), tables: z.array(replacedTableSchema) }).optional(),
  cleanUp: cleanUpSchema.optional(),
  requirements: z.array(
    z.object({
      id: z.string(),
      zh: z.string(),
      en: z.string(),
      shownBy: z.array(z.string()),
      verdict: z.enum(verdicts).nullable(),
      accepted: z.array(z.string()).optional(),
    }),
  ),
  plans: z.array(planVersionSchema),
  mapping: z.array(
    z.object({
      name: z.string(),
      from: z.string(),
      to: z.array(z.string()),
      columns: z.number(),
      sameName: z.literal(true).optional(),
      rules: z.number(),
      lossy: z.array(z.object({ column: z.string(), why: z.string() })),
    }),
  ),
  scope: z
    .object({
      excluded: excludedSchema,
      coverage: proofCoverageSchema.optional(),
      notCarried: z.array(z.object({ kind: z.enum(objectKinds), names: z.array(z.string()) })),
    })
    .optional(),
  profile: z
    .array(
      z.object({
        rows: z.number(),
        rejected: z.number(),
        repeatedKeys: z.number(),
        orphans: z.number(),
        columns: z.array(
          z.object({
            type: z.string().optional(),
            column: z.string(),
            nulls: z.number(),
            empty: z.number(),
            longest: z.number(),
            range: z.array(z.number()).optional(),
            undecodable: z.number(),
            control: z.number(),
          }),
        ),
        table: z.string(),
      }),
    )
    .optional(),
  rehearsals: z.array(
    z.object({
      number: z.number(),
      endedAt: instant,
      rows: z.number(),
      verdict: z.enum(verdicts),
      tookMs: z.number(),
    }),
  ),
  approvals: z.array(
    z.object({
      no: z.string(),
      state: z.enum(['approved', 'rejected', 'executing', 'withdrawn', 'pending', 'expired']),
      gate: z.string(),
      policy: z.string(),
      preset: z.enum(presets).optional(),
      record: z.string(),
      signatures: z.array(reportSignatureSchema),
    }),
  ),
  ledger: rowAccountsSchema,
  reconciliation: reconciliationSchema.optional(),
  totals: z.array(businessTotalSchema).optional(),
  verification: z.object({
    tables: z.array(
      z.object({
        name: z.string(),
        at: instant,
        verdict: z.enum(verdicts),
        checks: z.array(tableCheckSchema),
      }),
    ),
    invariants: z.array(tableCheckSchema),
    comparison: z.array(tableCheckSchema).optional(),
    constraints: z.array(tableCheckSchema).optional(),
    objects: z.array(tableCheckSchema).optional(),
    smoke: z.array(tableCheckSchema),
  }),
  quarantine: z.array(
    z.object({
      state: z.enum(heldRowStates),
      rule: z.string(),
      rows: z.number(),
      why: z.string().optional(),
      by: z.string().optional(),
      approval: z.string().optional(),
      table: z.string(),
    }),
  ),
  rules: z.array(ruleCountSchema).optional(),
  risks: z.array(
    z.object({
      finding: z.string(),
      table: z.string().optional(),
      evidence: z.string(),
      approval: z.string(),
      at: instant,
      signedBy: z.array(personRefSchema),
    }),
  ),
  cutovers: z.array(
    z.object({
      attempt: z.number(),
      calledAt: instant,
      by: z.string(),
      frozenAt: instant.optional(),
      flippedAt: instant.optional(),
      endedAt: instant.optional(),
      downtimeMs: z.number().optional(),
      backedOut: z.string().optional(),
    }),
  ),
  laterWrites: z
    .array(z.object({ state: z.enum(laterWriteStates), table: z.string().optional(), rows: z.number() }))
    .optional(),
  phases: z.array(
    z.object({
      phase: z.enum(phases),
      startedAt: instant,
      endedAt: instant.optional(),
      plannedMs: z.number(),
      dueAt: instant.optional(),
      tookMs: z.number(),
      pausedMs: z.number(),
      late: z.boolean(),
    }),
  ),
  deeds: z.array(
    z.object({
      kind: z.string(),
      at: instant,
      by: z.string(),
      about: z.string().optional(),
      reason: z.string().optional(),
    }),
  ),
  issues: z.array(migrationTicketSchema),
});

export const migrationReportSchema = model('MigrationReport', {
  asOf: instant,
  run: migrationSchema,
  plan: z.object({ hash: z.string(), version: z.number(), plan: jsonObject, text: z.string() }).optional(),
  accounts: rowAccountsSchema,
  approvals: z.array(storedApprovalSchema),
  timeline: z.array(runAuditEventSchema),
  trail: z.object({ events: z.number(), brokenAt: z.number().optional(), why: z.string().optional() }),
  document: z.object({
    hash: z.string().optional(),
    sealedAt: instant.optional(),
    report: migrationDocumentSchema.optional(),
    trail: z.object({
      recorded: z.string().optional(),
      issued: z.array(z.object({ file: z.string(), format: z.string(), at: instant })),
      events: z.number(),
      brokenAt: z.number().optional(),
      why: z.string().optional(),
    }),
  }),
});
