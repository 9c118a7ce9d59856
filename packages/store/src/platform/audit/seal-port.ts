import type { Verifier } from '@perennial/domain/platform/audit/note';
import type { Restore } from '@perennial/domain/platform/audit/restore';
import type { AuditEvent, PersonalValue } from '@perennial/domain/platform/audit/rules';

/** The signing key of a tenant's log. */
export type SealKey = {
  readonly verifier: Verifier;
  /** The notes that lead from the log's first key to this one. */
  readonly rotations?: readonly string[] | undefined;
  /** Signs a checkpoint's text and returns the note. */
  readonly sign: (text: string) => string;
  /** The customer's pseudonymous tag. */
  readonly tag: (customer: string | undefined) => string;
};

export type LogFinding = {
  /** Number of leaves in the log. */
  size: number;
  /** Events written and not sealed yet. */
  unsealed: number;
  /** Newest signed checkpoint. */
  checkpoint?: string;
  /** Restores from backup recorded in the log. */
  restores: readonly Restore[];
  /** The restore that lost events covered by the caller's checkpoint. */
  lostWith?: Restore;
  /** The first violation. `what` is an event id (`{tenant}/{stream}/{seq}`) or a part of the log. */
  bad?: { what: string; why: string };
};

/** `values`: the event's committed texts, except erased ones. */
export type StoredEvent = { event: AuditEvent; values: readonly PersonalValue[] };

/** `held`: the log contains the checkpoint. `Restore`: its loss is recorded. `lost`: its loss is unacknowledged. */
export type CheckpointStatus = 'held' | 'lost' | Restore;
