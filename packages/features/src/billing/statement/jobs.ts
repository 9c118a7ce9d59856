import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { defineJobs, type JobDeps } from '../../background.ts';
import { notifyOfCredit } from '../../contracts/credit/actions/notify.ts';
import { notifyVendor } from './actions/notify.ts';
import { postLedger } from './actions/post.ts';
import { meta } from './meta.ts';
import { submittedOf } from './queries/submitted.ts';

/** Long enough to cover a night on which the task did not run. */
const announceWithinMs = 3 * dayMs;

const post = async (deps: JobDeps, tenant: string, customer: string): Promise<void> => {
  const { store, now } = deps;
  const { scope, sources, entries } = await postLedger(
    store,
    { tenant, requestId: 'ledgers' },
    customer,
    now(),
  );
  for (const { id, kind, corrects, origin, knownAt } of entries) {
    const isNew = kind === 'credit' && !corrects && !origin && now() - knownAt < announceWithinMs;
    const credit = isNew && (await store.credits.get(scope, id.replace('credit/', '')));
    if (credit) await notifyOfCredit(deps, scope, credit);
  }
  for (const { contract } of sources)
    for (const one of await submittedOf(store, scope, contract.id))
      if (one.state === 'pending' && (await store.accounts.isOutdated(scope, one.record)))
        await notifyVendor(deps, one, 'outdated');
};

/** Posts what no command has: instalments, overage and credits. */
const postLedgers = async (deps: JobDeps): Promise<void> => {
  const { store, logger } = deps;
  const failures: unknown[] = [];
  for (const tenant of new Set((await store.yearReads.terms()).map((term) => term.tenant)))
    for (const customer of await store.ledgers.customers(tenant)) {
      try {
        await post(deps, tenant, customer);
      } catch (err) {
        logger.error({ err, tenant, customer }, 'failed to post the customer’s ledger; will retry');
        failures.push(err);
      }
    }
  if (failures.length > 0)
    throw new AggregateError(failures, 'Failed to post the ledgers of some customers.');
};

export const jobs = defineJobs(meta, { tasks: { postLedgers } });
