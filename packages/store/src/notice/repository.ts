import type { StoreContext } from '../core/context.ts';
import { failRow, leaseRowsFairly } from '../core/queue.ts';
import { queueDeliveries } from '../delivery/queue.ts';
import type { NoticeRepository } from './port.ts';
import { noticeJobs } from './row.ts';

export const noticeRepository = ({ rows, transact }: StoreContext): NoticeRepository => ({
  async lease(now, leaseMs, limit) {
    const found = await leaseRowsFairly(noticeJobs(rows), now, leaseMs, limit, { only: { kind: 'notice' } });
    return found.map(({ _id, ...job }) => ({ id: _id, ...job }));
  },
  expand: (id, deliveries) =>
    transact(async (session) => {
      await queueDeliveries(rows, session, deliveries);
      await rows.jobs.deleteOne({ _id: id }, { session });
    }),
  failed: (id, error, retryAt, park) => failRow(noticeJobs(rows), id, { error, retryAt, park }),
});
