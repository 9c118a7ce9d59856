/** Appends audit events to their tenant's log and signs a checkpoint, at most 2 s after they were written. */
import { randomUUID } from 'node:crypto';
import { isRealVendor } from '@perennial/domain/platform/vendor/scratch';
import type { Logger } from '@perennial/service-kit/logger';
import { type Poller, poll } from '@perennial/service-kit/poll';
import { type Anchors, memoryAnchors } from '@perennial/store/platform/audit/anchors';
import type { SealRepository } from '@perennial/store/platform/audit/seal-repository';
import type { MasterKey } from '@perennial/store/platform/master-key/ring';
import type { QueueRepository } from '@perennial/store/platform/queue/repository';
import { createWatch, type Watch, type WatchDeps } from './watch.ts';

export type SealerDeps = {
  seals: SealRepository;
  /** The vendor's master key, 32 bytes: unwraps the tenants' signing keys. */
  master: MasterKey;
  logger: Logger;
  /** The newest checkpoints, held outside the store. Default: in memory. */
  anchors?: Anchors | undefined;
  /** Where a log that has lost signed entries is reported. */
  store?: WatchDeps['store'];
  /** Without it, the sealer polls. */
  queues?: QueueRepository;
};

/**
 * Short enough that another sealer takes over within the 2 s. A sealer that dies inside its transaction locks the log
 * until another process aborts the transaction.
 */
const leaseMs = 1_000;

/** `isPending`: some events were left, because of another sealer, a failure or a log that has lost entries. */
type Round = { sealed: number; isPending: boolean };

/** One tenant's failure does not block the others. */
const sealTenants = async (
  { seals, master, logger, anchors }: SealerDeps,
  holder: string,
  watch?: Watch,
): Promise<Round> => {
  const pending = new Set(await seals.waiting());
  let total = 0;
  for (const tenant of pending) {
    try {
      // Not cached: it may have been rotated.
      const key = await seals.key(tenant, master);
      if (watch && !(await watch.isWhole(tenant, key))) continue;
      const { sealed, held, note: signed } = await seals.seal(tenant, key, { holder, leaseMs });
      const note = signed ?? (held ? undefined : await seals.sign(tenant, key));
      if (note !== undefined && isRealVendor(tenant)) await anchors?.keep(tenant, note);
      if (note !== undefined) pending.delete(tenant);
      total += sealed;
    } catch (err) {
      logger.error({ err, tenant }, 'failed to seal the audit log; will retry');
    }
  }
  return { sealed: total, isPending: pending.size > 0 };
};

/** Seals the pending events of every tenant and returns their number. */
export const sealOnce = async (deps: SealerDeps, holder: string): Promise<number> =>
  (await sealTenants(deps, holder)).sealed;

/** After a batch of this size, more events may be waiting. */
const fullBatch = 256;

/** The first event after a pause is sealed at once. Those of the next 1.5 s share a transaction and a checkpoint. */
export const runSealer = (deps: SealerDeps, intervalMs = 500): Poller => {
  const { seals, master, logger, anchors = memoryAnchors() } = deps;
  const holder = randomUUID();
  const watch = createWatch({ ...deps, anchors });
  /** Includes tenants with nothing to seal, so that a restored backup is reported at once. */
  const checkAnchors = async (): Promise<void> => {
    for (const tenant of await anchors.tenants())
      try {
        await watch.isWhole(tenant, await seals.key(tenant, master));
      } catch (err) {
        logger.error({ err, tenant }, 'failed to compare the audit log with its newest checkpoint');
      }
  };
  const checked = checkAnchors().catch((err: unknown) =>
    logger.error({ err }, 'failed to read AUDIT_ANCHORS'),
  );
  return poll({
    work: async () => {
      await checked;
      const { sealed, isPending } = await sealTenants({ ...deps, anchors }, holder, watch);
      return sealed >= fullBatch || (isPending && intervalMs);
    },
    wakeUps: deps.queues?.wakeUps('audit'),
    batchMs: 1_500,
    intervalMs,
    onError: (err) => logger.warn({ err }, 'failed to read the pending audit events; will retry'),
  });
};
