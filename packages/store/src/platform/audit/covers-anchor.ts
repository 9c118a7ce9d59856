import { DomainError } from '@perennial/domain/errors';
import type { SealKey } from './seal-port.ts';
import type { SealRepository } from './seal-repository.ts';

/** Whether the tenant's log holds everything that the anchor covers, or has acknowledged its loss. */
export const coversAnchor = async (
  seals: Pick<SealRepository, 'standing'>,
  tenant: string,
  key: SealKey,
  anchor: string,
): Promise<boolean> => {
  try {
    return (await seals.standing(tenant, key, anchor)) !== 'lost';
  } catch (e) {
    // The anchor belongs to another log, e.g. because the tenant's key was lost with the store.
    if (e instanceof DomainError && e.code === 'request.invalid') return false;
    throw e;
  }
};
