import { type Checkpoint, parseCheckpoint } from '@perennial/domain/audit/checkpoint';
import { openNote } from '@perennial/domain/audit/note';
import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../core/context.ts';
import { exporter } from './export.ts';
import { instantOf, ofTenant, tenantOf } from './marker.ts';
import { acknowledgeRestore } from './restore.ts';
import { checkpointStatusOf, restoreEvents } from './restores.ts';
import { sealEvents, signTree } from './seal.ts';
import { sealKey } from './seal-key.ts';
import type { SealKey, SealRepository } from './seal-port.ts';
import { verifyLog } from './verify-log.ts';

/** @throws DomainError for anything but a checkpoint of this tenant's log. */
const readSavedCheckpoint = ({ verifier }: SealKey, note: string): Checkpoint => {
  const read = parseCheckpoint(openNote(note, verifier) ?? '');
  if (read?.origin === verifier.name && read.size > 0) return read;
  const message = msg('audit.badCheckpoint');
  throw invalidField('/checkpoint', 'signature', message);
};

const pageSize = 32;

export const sealRepository = (context: StoreContext): SealRepository => {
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
    key: (tenant, master) => sealKey(context, tenant, master),
    async waiting() {
      const unsigned = await rows.logs.find({ unsigned: true }).toArray();
      return [...new Set([...(await oldest()).map(tenantOf), ...unsigned.map((l) => l._id)])].sort();
    },
    seal: (tenant, key, by) => sealEvents(context, tenant, key, by),
    sign: (tenant, key) => signTree(context, tenant, key),
    checkpoint: async (tenant) => (await notes(tenant, -1, 1))[0],
    checkpoints: (tenant) => notes(tenant, 1, 0),
    verify: (tenant, key, kept) => verifyLog(context, tenant, key, kept),
    standing: async (tenant, key, kept) =>
      checkpointStatusOf(rows, tenant, key, readSavedCheckpoint(key, kept)),
    acknowledgeRestore: async (scope, key, { checkpoint, reason }) => {
      const lost = readSavedCheckpoint(key, checkpoint);
      return acknowledgeRestore(context, scope, key, { note: checkpoint, lost, reason });
    },
    restoreEvents: (tenant) => restoreEvents(rows, tenant),
    async lagMs(now) {
      const instants = (await oldest()).map(instantOf);
      return instants.length === 0 ? 0 : Math.max(0, now - Math.min(...instants));
    },
  };
};
