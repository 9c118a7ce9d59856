import { traced } from '@perennial/domain/platform/trace/context';
import { isScratchTenant } from '@perennial/domain/platform/vendor/scratch';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { holdCheck } from './hold.ts';
import { isAddressed } from './notify.ts';
import type { Delivery } from './port.ts';

/** The only place that inserts deliveries. Skips ids that were queued before and returns the number of new ones. */
export const insertDeliveries = async (
  rows: StoreContext['rows'],
  session: Session,
  deliveries: readonly Delivery[],
): Promise<number> => {
  // Not a caught duplicate-key error, which would abort the caller's transaction.
  const writes = deliveries
    .filter(({ tenant }) => !isScratchTenant(tenant))
    .map(({ id: _id, nextAttemptAt: dueAt, ...rest }) => ({
      updateOne: { filter: { _id }, update: { $setOnInsert: { dueAt, ...rest } }, upsert: true },
    }));
  return writes.length === 0 ? 0 : (await rows.deliveries.bulkWrite(writes, { session })).upsertedCount;
};

/** Also holds those to a customer whom the vendor has not released yet. */
export const queueDeliveries = async (
  rows: StoreContext['rows'],
  session: Session,
  deliveries: readonly Delivery[],
): Promise<number> => {
  const heldFor = holdCheck(rows, session);
  const checked: Delivery[] = [];
  for (const delivery of deliveries) {
    const customer = isAddressed(delivery) ? await heldFor(delivery) : undefined;
    checked.push({ ...delivery, ...(customer !== undefined && { customer, state: 'held' }), ...traced() });
  }
  return insertDeliveries(rows, session, checked);
};
