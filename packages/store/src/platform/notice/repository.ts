import type { StoreContext } from '../../core/context.ts';
import { failRow, leaseRowsFairly } from '../../core/queue.ts';
import type { Delivery } from '../notification/port.ts';
import { queueDeliveries } from '../notification/queue.ts';
import type { NoticeRow } from './port.ts';
import { noticeJobs } from './row.ts';

/** The jobs that turn notices into deliveries. */
export const noticeRepository = ({ rows, transact }: StoreContext) => ({
  async lease(now: number, leaseMs: number, limit: number): Promise<NoticeRow[]> {
    const found = await leaseRowsFairly(noticeJobs(rows), now, leaseMs, limit, { only: { kind: 'notice' } });
    return found.map(({ _id, ...job }) => ({ id: _id, ...job }));
  },
  /** Writes the deliveries (existing ids stay as they are) and ends the row, in one transaction. */
  expand: (id: string, deliveries: Delivery[]): Promise<void> =>
    transact(async (session) => {
      await queueDeliveries(rows, session, deliveries);
      await rows.jobs.deleteOne({ _id: id }, { session });
    }),
  failed: (id: string, error: string, retryAt: number, park: boolean): Promise<void> =>
    failRow(noticeJobs(rows), id, { error, retryAt, park }),
});
