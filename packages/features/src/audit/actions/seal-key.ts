import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { SealKey } from '@perennial/store/ports';
import type { IntakeDeps } from '../../api-deps.ts';

/** @throws DomainError where nothing is sealed. */
export const sealKeyOf = async ({ store, master }: IntakeDeps, tenant: string): Promise<SealKey> => {
  if (!master) throw new DomainError('store.unavailable', msg('audit.noMasterKey'));
  return store.seals.key(tenant, master);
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
