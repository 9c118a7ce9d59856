import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';

/** Whoever was erased stays so: no import of an old list and no late link brings the person back. */
export const refuseErased = async (
  rows: Collections,
  session: Session,
  tenant: string,
  persons: string[],
): Promise<void> => {
  const ids = persons.map((person) => tenantKey(tenant, person));
  const found = await rows.erasures.find({ _id: { $in: ids } }, { session }).toArray();
  const erased = found.filter(({ phase }) => phase !== 'asked' && phase !== 'cancelled');
  if (erased.length > 0)
    throw new DomainError(
      'erasure.conflict',
      msg('erasure.final', { person: erased.map(({ person }) => person) }),
    );
};
