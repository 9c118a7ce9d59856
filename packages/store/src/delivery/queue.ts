import { traced } from '@perennial/domain/trace/context';
import { isScratchTenant } from '@perennial/domain/vendor/scratch';
import type { StoreContext } from '../core/context.ts';
import type { Session } from '../core/transaction.ts';
import { holdCheck } from './hold.ts';
import { isAddressed } from './notify.ts';
import type { Delivery } from './port.ts';

/** The only place that inserts deliveries. Skips ids that were queued before and returns the number of new ones. */
export const queueDeliveries = async (
  rows: StoreContext['rows'],
  session: Session,
  deliveries: readonly Delivery[],
): Promise<number> => {
  let queued = 0;
  const heldFor = holdCheck(rows, session);
  for (const delivery of deliveries) {
    const { id: _id, nextAttemptAt: dueAt, ...rest } = delivery;
    if (isScratchTenant(rest.tenant)) continue;
    // Not a caught duplicate-key error, which would abort the caller's transaction.
    if (await rows.deliveries.findOne({ _id }, { session })) continue;
    const customer = isAddressed(delivery) ? await heldFor(delivery) : undefined;
    const hold = customer !== undefined && { customer, state: 'held' as const };
    await rows.deliveries.insertOne({ _id, dueAt, ...rest, ...hold, ...traced() }, { session });
    queued += 1;
  }
  return queued;
};
