/** Queues the collection of evidence for a P1 or P2, in the transaction that stores its events. */
import { collectsAutomatically } from '@perennial/domain/prevention/collector/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { TicketChange } from '../../desk/ticket/change.ts';
import { scheduleJob } from '../../platform/job/write.ts';

/** After `placed`, the job collects only if the ticket has no evidence of its present site. */
const causes: Partial<Record<string, 'placed' | 'raised'>> = {
  opened: 'placed',
  triaged: 'placed',
  corrected: 'placed',
  releveled: 'raised',
  reopened: 'raised',
};

export const queueEvidence = async (
  { rows, now }: StoreContext,
  session: Session,
  changes: readonly TicketChange[],
): Promise<void> => {
  for (const { record, event, untold } of changes) {
    const cause = causes[event.kind];
    if (!cause || untold || !collectsAutomatically(record)) continue;
    if (cause === 'raised' && event.data.old === 'P1') continue;
    const { tenant, no } = record;
    const withCollectors = { tenant, 'product.file.collectors': { $exists: true } };
    if (await rows.products.findOne(withCollectors, { session, projection: { _id: 1 } }))
      await scheduleJob(
        rows,
        session,
        'ticket-evidence',
        { tenant, id: `${no}/${event.seq}/${cause}` },
        now(),
      );
  }
};
