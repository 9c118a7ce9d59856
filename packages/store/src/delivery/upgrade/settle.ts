import { upgradeWork, type Work } from '@perennial/domain/contracts/entitlement/service-of';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { holdingsOfRun, type Meter } from '../../contracts/entitlement/meter.ts';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { releaseKey } from '../release/repository.ts';

export const workOf = async (
  rows: Collections,
  session: Session,
  { tenant, release }: UpgradeRecord,
): Promise<Work> => {
  const row = await rows.releases.findOne({ _id: releaseKey(tenant, release) }, { session });
  return upgradeWork(row?.release.kind ?? 'feature');
};

/** When each customer's first site was upgraded, or rolled back because of the customer. Wave 0 is the rehearsal. */
export const upgradedAt = async (
  rows: Collections,
  session: Session,
  { tenant, no }: Pick<UpgradeRecord, 'tenant' | 'no'>,
  only?: string,
): Promise<Map<string, number>> => {
  const served = {
    tenant,
    upgrade: no,
    wave: { $gt: 0 },
    ...(only === undefined ? {} : { customer: only }),
    $or: [{ state: 'done' }, { 'record.rollback.causedBy': 'customer' }],
  };
  const found = await rows.siteUpgrades
    .aggregate<{ _id: string; at: number }>(
      [{ $match: served }, { $group: { _id: '$customer', at: { $min: '$record.updatedAt' } } }],
      { session },
    )
    .toArray();
  return new Map(found.map(({ _id, at }) => [_id, at]));
};

/** An upgrade that has ended draws for each customer that it served. `only`: settles this customer alone. */
export const settleUpgrade = async (
  rows: Collections,
  session: Session,
  meter: Meter,
  run: UpgradeRecord,
  only?: string,
): Promise<void> => {
  if (!run.metered || run.outcome === undefined) return;
  const own = only === undefined ? {} : { customer: only };
  const deliveredAt = await upgradedAt(rows, session, run, only);
  const served = [...deliveredAt.keys()];
  const holders = await rows.holdings.distinct('customer', { ...holdingsOfRun(run), ...own }, { session });
  const inWaves = { tenant: run.tenant, upgrade: run.no, wave: { $gt: 0 }, ...own };
  const atSites: string[] = await rows.siteUpgrades.distinct('record.site', inWaves, { session });
  await meter.settle(session, { ...run, atSites }, await workOf(rows, session, run), {
    customers: [...served, ...holders],
    served,
    deliveredAt,
  });
};
