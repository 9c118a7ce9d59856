import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { scheduleJob } from '../../platform/job/write.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import type { ReportKey } from './port.ts';
import { noteReview } from './review.ts';
import { reportKey } from './row.ts';
import { storedKey } from './stored-key.ts';

/** Queues a sealed report's mail without signatures, once, and withdraws a pending request for them. */
export const sendUnsigned =
  (context: StoreContext) =>
  async (scope: Scope, key: ReportKey, letters: readonly Delivery[]): Promise<void> => {
    const { rows, transact, now } = context;
    const _id = reportKey(scope, await storedKey(rows, scope, key));
    await transact(async (session) => {
      const row = await rows.quarterlyReports.findOne({ _id }, { session });
      if (!row) throw new Error(`failed to send report ${_id}: it is not sealed`);
      const { state, attempt = 0, approval = '' } = row.review ?? {};
      if (state === 'sent') return;
      if (state === 'asked')
        await scheduleJob(rows, session, 'offer-withdrawal', { tenant: scope.tenant, id: approval }, 0);
      await queueDeliveries(rows, session, letters);
      await noteReview(context, session, scope, row, { state: 'sent', attempt, approval: '', at: now() });
    });
  };
