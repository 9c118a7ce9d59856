import { auditScopes } from '@perennial/domain/platform/access/auditor';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const auditGrantSchema = model('AuditGrant', {
  id: z.string(),
  inForce: z.boolean(),
  revokedAt: instant.optional(),
  from: z.string(),
  to: z.string(),
  createdAt: instant,
  expiresAt: instant,
  person: z.string(),
  scopes: z.array(z.enum(auditScopes)),
  grantedBy: z.string(),
  reason: z.string(),
});
