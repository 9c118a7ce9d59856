import { rollbackParties } from '@perennial/domain/contracts/entitlement/rules';
import { phases } from '@perennial/domain/delivery/migration/plan/rules';
import { cleanUpSteps } from '@perennial/domain/delivery/migration/run/abort/rules';
import { migrationCommands } from '@perennial/domain/delivery/migration/run/commands/rules';
import {
  compensations,
  cutoverSteps,
  gates,
  outcomes,
  rollbackSteps,
  runStates,
  tableStates,
} from '@perennial/domain/delivery/migration/run/rules';
import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import {
  actorSchema,
  customerDrawSchema,
  customerRecordSchema,
  decisionSchema,
  gateApprovalShape,
  personRefSchema,
  phaseClockSchema,
  phaseHoursSchema,
} from '@perennial/feature-kit/http/schemas';
import { evidenceFields, instant, model, reasonFields } from '@perennial/service-kit/response';
import { z } from 'zod';
import { temporalLinkFields } from '../../../../platform/codec/api/index.ts';
import { migrationFindingSchema } from './plan.ts';

export const cleanUpSchema = z.object({
  savedRows: z
    .number()
    .optional()
    .describe('Set once the loaded data is removed: the rows in perennial.discarded_row'),
  savedInMysql: z.literal(true).optional().describe('The saved rows are in perennial_removed_rows instead'),
  keepsRows: z.literal(true).optional().describe('Ended by a reload, which replaces the loaded data'),
  skipped: z.array(z.enum(cleanUpSteps)).optional(),
});

export const migrationLinksSchema = model('MigrationLinks', {
  ...temporalLinkFields,
  self: z.string(),
  progress: z.string(),
  quarantine: z.string(),
  report: z.string(),
});

export const openedMigrationSchema = model('OpenedMigration', {
  no: z.string(),
  planHash: z.string(),
  findings: z.array(migrationFindingSchema),
  links: migrationLinksSchema,
});

export const changeCaptureSchema = model('ChangeCapture', {
  startedAt: instant,
  lastAt: instant.optional(),
  applied: z.number(),
  lagMs: z.number().optional(),
  caughtUp: z.boolean(),
  restMs: z.number().optional(),
  slot: z
    .object({
      checkedAt: instant,
      retainedBytes: z.number().optional(),
      limitBytes: z.number().optional(),
      lost: z.boolean().optional(),
      warned: z.boolean().optional(),
    })
    .optional(),
  stoppedAt: instant.optional(),
});

export const reverseReplicationSchema = model('ReverseReplication', {
  ...changeCaptureSchema.shape,
  until: instant,
  closedAt: instant.optional(),
  carried: z.number(),
  held: z.number(),
  listed: z.number(),
});

export const migrationBlockerSchema = model('MigrationBlocker', {
  step: z.string(),
  finding: z.string().optional(),
  verdict: z.enum(['failed', 'skipped', 'inconclusive']).optional(),
  ...reasonFields,
  since: instant,
  waivable: z.boolean(),
  table: z.string().optional(),
});

export const throttleSchema = model('Throttle', {
  lanes: z.number().optional(),
  rowsPerSecond: z.number().optional(),
  seq: z.number(),
  at: instant,
  by: actorSchema,
});

export const cutoverSchema = model('Cutover', {
  attempt: z.number(),
  calledAt: instant,
  by: actorSchema,
  freezeAt: instant,
  frozenAt: instant.optional(),
  deadlineAt: instant.optional(),
  done: z.array(z.enum(cutoverSteps)),
  undo: z.array(z.enum(compensations)),
  flippedAt: instant.optional(),
  downtimeMs: z.number().optional(),
  backOut: z.object({ ...reasonFields, at: instant, endedAt: instant.optional() }).optional(),
});

export const copyProgressSchema = model('CopyProgress', {
  read: z.number(),
  written: z.number(),
  quarantined: z.number(),
  merged: z.number(),
  rows: z.number().nullable(),
  done: z.number().nullable(),
  rate: z.number(),
  leftMs: z.number().nullable(),
});

export const tableProgressSchema = model('TableProgress', {
  ...copyProgressSchema.shape,
  name: z.string(),
  state: z.enum(tableStates),
  wave: z.number(),
  verdict: z.enum(verdicts).nullable(),
});

export const migrationProgressSchema = model('MigrationProgress', {
  no: z.string(),
  title: z.string(),
  state: z.enum(runStates),
  phase: z.enum(phases),
  reverse: reverseReplicationSchema.optional(),
  outcome: z.enum(outcomes).optional(),
  blockers: z.array(migrationBlockerSchema),
  seq: z.number(),
  delta: changeCaptureSchema.optional(),
  throttle: throttleSchema.optional(),
  cutover: cutoverSchema.optional(),
  rehearsal: z
    .literal(true)
    .optional()
    .describe('The counts and verdicts are those of a rehearsal, not of the target'),
  total: copyProgressSchema,
  tables: z.array(tableProgressSchema),
  phases: z.array(
    z.object({
      phase: z.enum(phases),
      plannedMs: z.number(),
      elapsedMs: z.number(),
      dueAt: instant.optional(),
      lateness: z.enum(['escalated', 'warned', 'late', 'in-time']),
      ended: z.boolean(),
    }),
  ),
  verdict: z.enum(verdicts).nullable(),
  waitingFor: z.array(z.string()),
  heldUp: z.array(z.object({ table: z.string().optional(), ...reasonFields })),
  rev: z.number(),
});

export const migrationRollbackSchema = model('MigrationRollback', {
  seq: z.number(),
  calledAt: instant,
  by: actorSchema,
  reason: z.string(),
  causedBy: z.enum(rollbackParties).optional(),
  late: z.boolean(),
  approval: z.string().optional(),
  done: z.array(z.enum(rollbackSteps)),
  frozenAt: instant.optional(),
  deadlineAt: instant.optional(),
  off: z.object({ ...reasonFields, at: instant }).optional(),
  downtimeMs: z.number().optional(),
  endedAt: instant.optional(),
});

export const migrationTableSchema = model('MigrationTable', {
  name: z.string(),
  state: z.enum(tableStates),
  read: z.number(),
  written: z.number(),
  quarantined: z.number(),
  merged: z.number(),
  wave: z.number(),
  rows: z.number(),
  small: z.literal(true).optional(),
  batch: z.number().optional(),
  verdict: z.enum(verdicts).optional(),
  attempt: z.number(),
  rate: z.number(),
  startedAt: instant.optional(),
  endedAt: instant.optional(),
  heardAt: instant.optional(),
  silences: z.number().optional(),
});

export const migrationPhaseSchema = model('MigrationPhase', {
  ...phaseClockSchema.shape,
  phase: z.enum(phases),
});

export const migrationTermsSchema = model('MigrationTerms', {
  plannedMs: z.partialRecord(z.enum(phases), z.number()),
  hours: z.partialRecord(z.enum(phases), phaseHoursSchema).optional(),
  lanes: z.number(),
  rehearsals: z.number(),
  policies: z.object({
    load: z.string(),
    'go-no-go': z.string().optional(),
    'rollback-late': z.string().optional(),
    reconciliation: z.string().optional(),
  }),
  checklist: z.array(z.string()),
  countdownMs: z.number(),
  freezeMs: z.number(),
  reverseWindowMs: z.number(),
  followsFirst: z.literal(true).optional(),
  storesCodes: z.literal(true).optional(),
  storesReasonCodes: z.literal(true).optional(),
  fullChecks: z.literal(true).optional(),
  loadOnly: z.literal(true).optional(),
  delivers: z.literal(true).optional(),
  staged: z.literal(true).optional(),
  notInService: z.literal(true).optional(),
  approvedBy: z.string().optional().describe('The approval of an earlier trial load, which covers this run'),
});

export const migrationApprovalSchema = model('MigrationApproval', gateApprovalShape(gates));

export const migrationSchema = model('Migration', {
  no: z.string(),
  title: z.string(),
  state: z.enum(runStates),
  phase: z.enum(phases),
  site: z.string(),
  customer: z.string(),
  abort: decisionSchema.extend(cleanUpSchema.shape).optional(),
  rollback: migrationRollbackSchema.optional(),
  issues: z.array(z.string()),
  reverse: reverseReplicationSchema.optional(),
  updatedAt: instant,
  tables: z.array(migrationTableSchema),
  finish: z.object({ at: instant, by: actorSchema }).optional(),
  phases: z.array(migrationPhaseSchema),
  terms: migrationTermsSchema,
  openedAt: instant,
  author: personRefSchema,
  outcome: z.enum(outcomes).optional(),
  planHash: z.string(),
  blockers: z.array(migrationBlockerSchema),
  nextDeadline: instant.optional(),
  seq: z.number(),
  approvals: z.array(migrationApprovalSchema),
  planVersion: z.number(),
  metered: z.literal(true).optional(),
  serviceRequest: customerRecordSchema.optional(),
  pausedAt: instant.optional(),
  delta: changeCaptureSchema.optional(),
  throttle: throttleSchema.optional(),
  rehearsals: z.array(
    z.object({
      number: z.number(),
      startedAt: instant,
      endedAt: instant.optional(),
      rows: z.number(),
      verdict: z.enum(verdicts).optional(),
    }),
  ),
  cutover: cutoverSchema.optional(),
  reloads: z.number().optional(),
  replaces: z.string().optional(),
  copiedBy: z.string().optional(),
  risks: z.array(
    z.object({
      table: z.string().optional(),
      finding: z.string(),
      ...evidenceFields,
      signedBy: z.string(),
      by: z.string(),
      at: instant,
    }),
  ),
  rev: z.number(),
  isSignOffDue: z.literal(true).optional().describe('A trial load waits for `request-sign-off` or a reload'),
  next: z.array(z.enum(migrationCommands)),
  links: migrationLinksSchema,
});

export const ruleCountSchema = model('RuleCount', {
  rule: z.string(),
  column: z.string(),
  fixed: z.number(),
  warned: z.number(),
  rejected: z.number(),
  table: z.string(),
});

export const migrationTicketSchema = model('MigrationTicket', {
  title: z.string(),
  kind: z.enum(['finding', 'late', 'requirement', 'linked']),
  state: z.string(),
  ticket: z.string().optional(),
  about: z.string(),
  open: z.boolean(),
});

export const replacedTableSchema = model('ReplacedTable', {
  table: z.string(),
  added: z.number(),
  changed: z.number(),
  removed: z.number(),
  unchanged: z.number(),
});

export const migrationDetailSchema = model('MigrationDetail', {
  ...migrationSchema.shape,
  replacedBy: z.string().optional(),
  replaced: z.object({ load: z.string(), items: z.array(replacedTableSchema) }).optional(),
  ruleCounts: z.object({ load: z.string(), items: z.array(ruleCountSchema) }).optional(),
  tickets: z.array(migrationTicketSchema),
  heldUp: z.array(z.object({ table: z.string().optional(), ...reasonFields })),
  entitlements: z.array(customerDrawSchema).optional(),
});
