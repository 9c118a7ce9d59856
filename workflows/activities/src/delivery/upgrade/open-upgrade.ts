import type { UpgradeRef } from '@perennial/definitions/delivery/upgrade/activities';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import { ApplicationFailure } from '@temporalio/activity';
import { clip } from '../../platform/flow/capped.ts';
import type { UpgradeDeps } from './deps.ts';

export type OpenUpgrade = {
  scope: Scope;
  plan: UpgradePlan;
  /** The hash of `plan`. `record` may still have the previous one. */
  planHash: string;
  record: UpgradeRecord;
  sites: SiteUpgrade[];
};

export const scopeOf = ({ tenant, no }: Pick<UpgradeRef, 'tenant' | 'no'>): Scope => ({
  tenant,
  actor: systemActor,
  requestId: no,
});

/** The run, the plan it follows now, and every site that was entered for it. */
export const openUpgrade = async (
  { store }: UpgradeDeps,
  { tenant, no, planHash }: UpgradeRef,
): Promise<OpenUpgrade> => {
  const scope = scopeOf({ tenant, no });
  const [stored, record, sites] = await Promise.all([
    store.upgrades.plan(tenant, planHash),
    store.upgrades.get(scope, no),
    everyItem((page) => store.siteUpgrades.list(scope, no, page)),
  ]);
  if (!stored || !record)
    throw ApplicationFailure.nonRetryable(
      `${stored ? no : `the plan ${planHash} of ${no}`} is not in the store`,
      'notFound',
    );
  return { scope, plan: stored.plan, planHash, record, sites };
};

/**
 * Sites signal their end before it is stored.
 * @throws Error, retryable, until the store has caught up.
 */
export const mustHaveEnded = (sites: readonly SiteUpgrade[]): void => {
  const open = sites.filter(({ outcome }) => outcome === undefined).map(({ site }) => site);
  if (open.length > 0) throw new Error(`the end of ${clip(open.join(', '))} is not written yet`);
};
