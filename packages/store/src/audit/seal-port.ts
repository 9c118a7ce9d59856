import type { Leaf } from '@perennial/domain/audit/leaf';
import type { Verifier } from '@perennial/domain/audit/note';
import type { Restore } from '@perennial/domain/audit/restore';
import type { AuditEvent, PersonalValue } from '@perennial/domain/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { MasterKey } from '../master-key/ring.ts';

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

export interface SealRepository {
  /** The tenant's key; made, stored under the master key (32 bytes) and audited at first use. */
  key(tenant: string, master: MasterKey): Promise<SealKey>;
  /** Tenants with events to seal or a tree to sign. */
  waiting(): Promise<string[]>;
  /**
   * Appends up to 512 pending events to the log, in one transaction with the tiles, the tree size and a checkpoint. Does
   * nothing while another holder has the lease.
   */
  seal(
    tenant: string,
    key: SealKey,
    by: { holder: string; leaseMs: number },
  ): Promise<{ sealed: number; held: boolean; note?: string }>;
  /** Signs a tree that a restore or a rotation has left unsigned. A retired key signs nothing. */
  sign(tenant: string, key: SealKey): Promise<string | undefined>;
  /** The newest checkpoint, as a note. */
  checkpoint(tenant: string): Promise<string | undefined>;
  /** Every checkpoint ever signed, by size. */
  checkpoints(tenant: string): Promise<string[]>;
  /** Recomputes the whole log; `kept` is a checkpoint the caller has from before, which the log must continue. */
  verify(tenant: string, key: SealKey, kept?: string): Promise<LogFinding>;
  /**
   * Compares the log with an external checkpoint.
   * @throws DomainError `request.invalid` if it is not the tenant's.
   */
  standing(tenant: string, key: SealKey, kept: string): Promise<CheckpointStatus>;
  /**
   * Writes that the log was restored from a backup and lost what `checkpoint` covers, and goes on from there.
   * @throws DomainError `audit.nothingLost`; `request.invalid` when the checkpoint is not the tenant's.
   */
  acknowledgeRestore(
    scope: Scope,
    key: SealKey,
    loss: { checkpoint: string; reason: string },
  ): Promise<Restore>;
  /** Restore events with their leaf indexes. */
  restoreEvents(tenant: string): Promise<{ leaf: number; event: AuditEvent }[]>;
  /** The leaves of one tile of 256; none where the log ends before it. */
  leaves(tenant: string, tile: number): Promise<readonly (Leaf & { id: string })[]>;
  /** Events by the ids of their leaves, in that order; undefined for one that is gone. */
  events(ids: readonly string[]): Promise<(StoredEvent | undefined)[]>;
  /** The shortest range of leaves that holds all events of a period (ISO instants, half-open); empty where there is none. */
  rangeOf(tenant: string, period: { from: string; to: string }): Promise<{ from: number; to: number }>;
  /** Age of the oldest unsealed event of any tenant, or 0. */
  lagMs(now: number): Promise<number>;
}

/** `held`: the log contains the checkpoint. `Restore`: its loss is recorded. `lost`: its loss is unacknowledged. */
export type CheckpointStatus = 'held' | 'lost' | Restore;
