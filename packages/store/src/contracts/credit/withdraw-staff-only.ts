import type { StoreContext } from '../../core/context.ts';
import { knownContracts } from '../../desk/ticket/known-contracts.ts';
import { staffOnlyTickets } from '../../desk/ticket/readers.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { takeBreaches, voiding } from './take-breaches.ts';

/** Format 11: withdraws the breaches of the tickets that only staff read. Safe to repeat. */
export const withdrawStaffOnly = async (store: StoreContext): Promise<void> => {
  const { rows, transact } = store;
  const contractOf = knownContracts(store);
  for (const tenant of await rows.breaches.distinct('tenant'))
    for (const one of await voiding(store, tenant, await staffOnlyTickets(rows, tenant), 'set-up'))
      await transact(async (session) =>
        appendAudit(rows, session, await takeBreaches(store, session, [one], contractOf)),
      );
};
