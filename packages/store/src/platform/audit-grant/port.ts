import type { AuditGrant } from '@perennial/domain/platform/access/auditor';

export type AuditGrantDraft = Pick<AuditGrant, 'person' | 'from' | 'to' | 'scopes' | 'reason' | 'expiresAt'>;
