import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { coversAnchor } from '@perennial/store/platform/audit/covers-anchor';
import type { SealKey } from '@perennial/store/platform/audit/seal-port';
import type { IntakeDeps } from '../../../api-deps.ts';

/** @throws DomainError where nothing is sealed. */
export const sealKeyOf = async ({ store, master }: IntakeDeps, tenant: string): Promise<SealKey> => {
  if (!master) throw new DomainError('store.unavailable', msg('audit.noMasterKey'));
  return store.seals.key(tenant, master);
};

/** @throws DomainError if new events would not be signed, and says why. */
export const requireSealing = async (deps: IntakeDeps, tenant: string): Promise<void> => {
  const note = await deps.anchors?.newest(tenant);
  const key = await sealKeyOf(deps, tenant);
  if (note !== undefined && !(await coversAnchor(deps.store.seals, tenant, key, note)))
    throw new DomainError('store.unavailable', msg('audit.restoreUnacknowledged'));
};

/** Reads the log with its key. Starts again after a rotation, because the old key rejects the newest checkpoints. */
export const withSealKey = async <T>(
  deps: IntakeDeps,
  tenant: string,
  read: (key: SealKey) => Promise<T>,
): Promise<T> => {
  for (;;) {
    const key = await sealKeyOf(deps, tenant);
    const result = read(key);
    await Promise.allSettled([result]);
    if ((await sealKeyOf(deps, tenant)).rotations?.length === key.rotations?.length) return result;
  }
};
