import type { StoreContext } from '../core/context.ts';
import { failRow, leaseRowsFairly } from '../core/queue.ts';
import { queueDeliveries } from '../delivery/queue.ts';
import type { NoticeRepository } from '../ports.ts';

export const noticeRepository = ({ rows, transact }: StoreContext): NoticeRepository => ({
  async lease(now, leaseMs, limit) {
    const found = await leaseRowsFairly(rows.notices, now, leaseMs, limit);
    return found.map(
      ({ _id, tenant, customer, workflowId, event, action, record, attempts, traceparent }) => ({
        id: _id,
        tenant,
        customer,
        workflowId,
        event,
        record,
        attempts,
        ...(action && { action }),
        ...(traceparent && { traceparent }),
      }),
    );
  },
  async expand(id, deliveries) {
    await transact(async (session) => {
      await queueDeliveries(rows, session, deliveries);
      await rows.notices.deleteOne({ _id: id }, { session });
    });
  },
  async failed(id, error, retryAt, park) {
    await failRow(rows.notices, id, { error, retryAt, park });
  },
});
