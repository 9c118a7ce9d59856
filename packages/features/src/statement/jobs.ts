import { defineJobs, type JobDeps } from '../background.ts';
import { meta } from './meta.ts';
import { postedLedger } from './queries/posted.ts';

/** Puts new instalments and credits into the audit log, also for customers whose account nobody opens. */
const postLedgers = async ({ store, now, logger }: JobDeps): Promise<void> => {
  const failures: unknown[] = [];
  for (const tenant of new Set((await store.yearReads.terms()).map((term) => term.tenant)))
    for (const customer of await store.ledgers.customers(tenant)) {
      try {
        await postedLedger(store, { tenant, requestId: 'ledgers' }, customer, now());
      } catch (err) {
        logger.error({ err, tenant, customer }, 'failed to post the customer’s ledger; will retry');
        failures.push(err);
      }
    }
  if (failures.length > 0)
    throw new AggregateError(failures, 'Failed to post the ledgers of some customers.');
};

export const jobs = defineJobs(meta, { tasks: { postLedgers } });
