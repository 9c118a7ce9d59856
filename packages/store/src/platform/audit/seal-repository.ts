import { invalidField } from '@perennial/domain/errors';
import { type Checkpoint, parseCheckpoint } from '@perennial/domain/platform/audit/checkpoint';
import { openNote } from '@perennial/domain/platform/audit/note';
import type { Restore } from '@perennial/domain/platform/audit/restore';
import type { AuditEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import type { MasterKey } from '../master-key/ring.ts';
import { exporter } from './export.ts';
import { instantOf, ofTenant, tenantOf } from './marker.ts';
import { acknowledgeRestore } from './restore.ts';
import { checkpointStatusOf, restoreEvents } from './restores.ts';
import { sealEvents, signTree } from './seal.ts';
import { sealKey } from './seal-key.ts';
import type { CheckpointStatus, LogFinding, SealKey } from './seal-port.ts';
import { verifyLog } from './verify-log.ts';

/** @throws DomainError for anything but a checkpoint of this tenant's log. */
const readSavedCheckpoint = ({ verifier }: SealKey, note: string): Checkpoint => {
  const read = parseCheckpoint(openNote(note, verifier) ?? '');
  if (read?.origin === verifier.name && read.size > 0) return read;
  const message = msg('audit.badCheckpoint');
  throw invalidField('/checkpoint', 'signature', message);
};

const pageSize = 32;

export const sealRepository = (context: StoreContext) => {
  const { rows } = context;
  /** Each tenant's oldest marker. Skips through the index, so that one tenant's backlog cannot hide another's. */
  const oldest = async (from = ''): Promise<string[]> => {
    const page = await rows.audit
      .find({ unsealed: { $gte: from } })
      .sort({ unsealed: 1 })
      .limit(pageSize)
      .project<{ unsealed: string }>({ _id: 0, unsealed: 1 })
      .map(({ unsealed }) => unsealed)
      .toArray();
    const firsts = [...Map.groupBy(page, tenantOf).values()].flatMap(([first]) => first ?? []);
    const last = page[pageSize - 1];
    return last === undefined ? firsts : [...firsts, ...(await oldest(ofTenant(tenantOf(last)).$lt))];
  };
  const notes = async (tenant: string, order: 1 | -1, limit: number): Promise<string[]> => {
    const found = await rows.audit
      .find({ signed: ofTenant(tenant) })
      .sort({ signed: order })
      .limit(limit)
      .toArray();
    return found.flatMap(({ note }) => (note === undefined ? [] : [note]));
  };
  return {
    ...exporter(context),
    /** The tenant's key; made, stored under the master key (32 bytes) and audited at first use. */
    key: (tenant: string, master: MasterKey): Promise<SealKey> => sealKey(context, tenant, master),
    /** Tenants with events to seal or a tree to sign. */
    async waiting(): Promise<string[]> {
      const unsigned = await rows.logs.find({ unsigned: true }).toArray();
      return [...new Set([...(await oldest()).map(tenantOf), ...unsigned.map((l) => l._id)])].sort();
    },
    /**
     * Appends up to 512 pending events to the log, in one transaction with the tiles, the tree size and a checkpoint. Does
     * nothing while another holder has the lease.
     */
    seal: (
      tenant: string,
      key: SealKey,
      by: { holder: string; leaseMs: number },
    ): Promise<{ sealed: number; held: boolean; note?: string }> => sealEvents(context, tenant, key, by),
    /** Signs a tree that a restore or a rotation has left unsigned. A retired key signs nothing. */
    sign: (tenant: string, key: SealKey): Promise<string | undefined> => signTree(context, tenant, key),
    /** The newest checkpoint, as a note. */
    checkpoint: async (tenant: string): Promise<string | undefined> => (await notes(tenant, -1, 1))[0],
    /** Every checkpoint ever signed, by size. */
    checkpoints: (tenant: string): Promise<string[]> => notes(tenant, 1, 0),
    /** Recomputes the whole log; `kept` is a checkpoint the caller has from before, which the log must continue. */
    verify: (tenant: string, key: SealKey, kept?: string): Promise<LogFinding> =>
      verifyLog(context, tenant, key, kept),
    /**
     * Compares the log with an external checkpoint.
     * @throws DomainError `request.invalid` if it is not the tenant's.
     */
    standing: async (tenant: string, key: SealKey, kept: string): Promise<CheckpointStatus> =>
      checkpointStatusOf(rows, tenant, key, readSavedCheckpoint(key, kept)),
    /**
     * Writes that the log was restored from a backup and lost what `checkpoint` covers, and goes on from there.
     * @throws DomainError `audit.nothingLost`; `request.invalid` when the checkpoint is not the tenant's.
     */
    acknowledgeRestore: async (
      scope: Scope,
      key: SealKey,
      { checkpoint, reason }: { checkpoint: string; reason: string },
    ): Promise<Restore> => {
      const lost = readSavedCheckpoint(key, checkpoint);
      return acknowledgeRestore(context, scope, key, { note: checkpoint, lost, reason });
    },
    /** Restore events with their leaf indexes. */
    restoreEvents: (tenant: string): Promise<{ leaf: number; event: AuditEvent }[]> =>
      restoreEvents(rows, tenant),
    /** Age of the oldest unsealed event of any tenant, or 0. */
    async lagMs(now: number): Promise<number> {
      const instants = (await oldest()).map(instantOf);
      return instants.length === 0 ? 0 : Math.max(0, now - Math.min(...instants));
    },
  };
};

export type SealRepository = ReturnType<typeof sealRepository>;
