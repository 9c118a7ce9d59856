import {
  actorRefSchema,
  auditCauseSchema,
  auditRecordRefSchema,
  fieldChangeSchema,
} from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const restoreSchema = model('Restore', {
  number: z.number(),
  after: z.string().nullable(),
  from: z.number(),
  to: z.number(),
  leaf: z.number(),
  until: instant,
});

export const recordedRestoreSchema = model('RecordedRestore', { ...restoreSchema.shape, text: z.string() });

export const auditVerificationSchema = model('AuditVerification', {
  bad: z.object({ what: z.string(), why: z.string() }).optional(),
  notes: z.array(z.string()).optional(),
  restores: z.array(restoreSchema).optional(),
  lostWith: restoreSchema.optional(),
  size: z.number().optional(),
  unsealed: z.number().optional(),
  checkpoint: z.string().optional(),
  ok: z.boolean(),
  events: z.number().optional(),
});

export const auditEventSchema = model('AuditEvent', {
  tenant: z.string(),
  customer: z.string().optional(),
  v: z.literal(1),
  stream: z.string(),
  seq: z.number(),
  prev: z.string(),
  at: instant,
  actor: actorRefSchema,
  action: z.string(),
  reason: z.object({ commit: z.string() }).optional(),
  record: auditRecordRefSchema,
  changes: z.array(fieldChangeSchema),
  cause: auditCauseSchema,
});

export const sealedEventSchema = model('SealedEvent', {
  leaf: z.number(),
  hash: z.string(),
  event: auditEventSchema,
  values: z.array(z.object({ commit: z.string(), salt: z.string(), value: z.string() })),
});
