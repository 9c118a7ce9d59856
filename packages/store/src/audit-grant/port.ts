import type { AuditGrant } from '@perennial/domain/access/auditor';

export type AuditGrantDraft = Pick<AuditGrant, 'person' | 'from' | 'to' | 'scopes' | 'reason' | 'expiresAt'>;
