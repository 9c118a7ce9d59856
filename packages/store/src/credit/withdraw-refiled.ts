import { appendAudit } from '../audit/append.ts';
import type { StoreContext } from '../core/context.ts';
import { knownContracts } from '../ticket/known-contracts.ts';
import { isRefiled } from '../ticket/refiled.ts';
import { takeBreaches } from './take-breaches.ts';

/** Withdraws the breaches of the tickets that were refiled before store format 10. Safe to repeat. */
export const withdrawRefiled = async (store: StoreContext): Promise<void> => {
  const { rows, transact, now } = store;
  const contractOf = knownContracts(store);
  for (const tenant of await rows.breaches.distinct('tenant'))
    for (const collection of [rows.tickets, rows.archive])
      for (const { _id, record } of await collection.find({ tenant, ...isRefiled }).toArray()) {
        const found = await rows.events.find({ tenant, no: record.no, 'event.kind': 'cancelled' }).toArray();
        const events = found.map(({ event }) => ({ ...event, notedAt: now() }));
        const flush = { workflowId: `ticket/${_id}`, runId: 'set-up', record, events, archive: false };
        await transact(async (session) => {
          const entries = await takeBreaches(store, session, [{ flush, missing: events }], contractOf);
          await appendAudit(rows, session, entries);
        });
      }
};
