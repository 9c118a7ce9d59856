import type { StoreContext } from '../core/context.ts';
import { queueDeliveries } from '../delivery/queue.ts';
import { scheduleJob } from '../job/write.ts';
import type { QuarterlyReportRepository } from './port.ts';
import { noteReview } from './review.ts';
import { reportKey } from './row.ts';
import { storedKey } from './stored-key.ts';

export const sendUnsigned =
  (context: StoreContext): QuarterlyReportRepository['send'] =>
  async (scope, key, letters) => {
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
