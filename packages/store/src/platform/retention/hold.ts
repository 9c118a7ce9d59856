/** Whatever deletes records on request asks here first. The daily purge stops by itself. */
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';

export const isOnHold = async (rows: Collections, tenant: string, session?: Session): Promise<boolean> =>
  Boolean((await rows.retention.findOne({ _id: tenant }, { session }))?.hold);

export const refuseOnHold = async (rows: Collections, tenant: string, session?: Session): Promise<void> => {
  if (await isOnHold(rows, tenant, session))
    throw new DomainError('retention.onHold', msg('retention.onHold'));
};
