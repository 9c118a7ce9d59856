import type { AuditEvent, PersonalValue } from '@perennial/domain/platform/audit/rules';

/** `from` and `to` bound the event's own instant, epoch ms, half-open. */
export type AuditFilter = {
  stream?: string;
  actor?: string;
  action?: string;
  from?: number;
  to?: number;
  limit: number;
  cursor?: string;
};

/**
 * An event with its place in the log, from 0, the hash it was sealed with, and the texts it commits to, as far as the
 * reader is shown them and they were not erased.
 */
export type SealedEvent = { leaf: number; hash: string; event: AuditEvent; values: PersonalValue[] };
