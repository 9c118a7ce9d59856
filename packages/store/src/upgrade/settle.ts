import { upgradeWork, type Work } from '@perennial/domain/entitlement/service-of';
import type { UpgradeRecord } from '@perennial/domain/upgrade/run/rules';
import type { Collections } from '../core/collections.ts';
import type { Session } from '../core/transaction.ts';
import { holdingsOfRun, type Meter } from '../entitlement/meter.ts';
import { keyOf as releaseKey } from '../release/repository.ts';

export const workOf = async (
  rows: Collections,
  session: Session,
  { tenant, release }: UpgradeRecord,
): Promise<Work> => {
  const row = await rows.releases.findOne({ _id: releaseKey(tenant, release) }, { session });
  return upgradeWork(row?.release.kind ?? 'feature');
};

/**
 * An upgrade that has ended draws for each customer with a site that is upgraded, or that the customer had rolled back.
 * Wave 0 is the rehearsal. `only`: settles this customer alone.
 */
export const settleUpgrade = async (
  rows: Collections,
  session: Session,
  meter: Meter,
  run: UpgradeRecord,
  only?: string,
): Promise<void> => {
  if (!run.metered || run.outcome === undefined) return;
  const own = only === undefined ? {} : { customer: only };
  const served = await rows.siteUpgrades.distinct(
    'customer',
    {
      ...{ tenant: run.tenant, upgrade: run.no, wave: { $gt: 0 }, ...own },
      $or: [{ state: 'done' }, { 'record.rollback.causedBy': 'customer' }],
    },
    { session },
  );
  const holders = await rows.holdings.distinct('customer', { ...holdingsOfRun(run), ...own }, { session });
  await meter.settle(session, run, await workOf(rows, session, run), {
    customers: [...served, ...holders],
    served,
  });
};
