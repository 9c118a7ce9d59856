/** The people with whom a key ends. */
import type { AuditEvent } from '@perennial/domain/platform/audit/rules';
import type { ApiKey } from './port.ts';

/** `used` is the key with which the actor made the request. */
export const creatorsOf = ({ id, kind }: AuditEvent['actor'], used: ApiKey | undefined): string[] => [
  ...new Set([...(kind === 'person' ? [id] : []), ...(used?.createdBy ?? [])]),
];
