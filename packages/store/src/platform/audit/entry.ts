import type { AuditEvent, Change } from '@perennial/domain/platform/audit/rules';
import { hashOf } from '../../core/hash.ts';

/** The actor and request. Requests before sign-in have no scope and act as the account concerned. */
export type Cause = { tenant: string; actor: AuditEvent['actor']; requestId: string };

export type Noted = {
  type: string;
  id: string;
  customer?: string | undefined;
  action: string;
  /** Epoch ms. */
  at: number;
  rev?: number;
  /** The record after the change. Only its hash is stored. */
  record: unknown;
  changes?: Change[];
  reason?: string | undefined;
};

/** The event of one change to one record, whose stream is `{type}/{id}`. */
export const entryOf = (
  { tenant, actor, requestId }: Cause,
  { type, id, customer, action, at, rev = 1, record, changes = [], reason }: Noted,
): Entry => ({
  tenant,
  ...(customer === undefined ? {} : { customer }),
  stream: `${type}/${id}`,
  at: new Date(at).toISOString(),
  actor: { id: actor.id, kind: actor.kind },
  action,
  ...(reason === undefined ? {} : { reason }),
  record: { type, id, rev, hash: hashOf(record) },
  changes,
  cause: { requestId },
});

/** A record of several customers, such as an upgrade's approval, names the customer `''`; it is sealed as having none. */
export const customerOf = (event: { customer?: string | undefined }): string | undefined =>
  event.customer || undefined;

/** An event before chaining, which adds `prev` and, if absent, `seq`. */
export type Entry = Omit<AuditEvent, 'v' | 'prev' | 'seq' | 'reason'> & { seq?: number; reason?: string };
