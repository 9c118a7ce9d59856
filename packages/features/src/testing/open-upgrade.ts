/** An upgrade whose sites are planned, as it is once its rollout has begun. */

import { noSites, type UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { fleetPlan } from '@perennial/testkit/flow/fleet';
import type { Store } from '../store.ts';

type Of = { no?: string; name?: string; now: number };

export const openUpgrade = async (
  store: Store,
  scope: Scope,
  { no, name = 'erp-1.1', now }: Of,
): Promise<UpgradeRecord> => {
  const { tenant } = scope;
  const number = no ?? (await store.upgrades.nextNumber(tenant));
  const opening = anUpgrade({ tenant, customer: 'acme', no: number, plan: fleetPlan({ name }) }, now);
  await store.upgrades.open(scope, opening);
  const place = { customer: 'acme', from: '1.0.0', to: '1.1.0' };
  await store.siteUpgrades.plan(tenant, number, {
    planHash: opening.plan.hash,
    sites: [
      { site: 'fleet-staging', wave: 0, ...place },
      { site: 'fleet-one', wave: 1, ...place },
    ],
    reason: 'as planned',
  });
  return opening.record;
};

/** With its first wave under way. */
export const begun = (now: number): Partial<UpgradeRecord> => ({
  state: 'running',
  phase: 'rollout',
  phases: [{ phase: 'rollout', plannedMs: 86_400_000, startedAt: now, pausedMs: 0 }],
  waves: [
    {
      number: 1,
      name: 'all',
      parallel: 5,
      soakMs: 0,
      maxFailed: 0,
      state: 'running',
      startedAt: now,
      sites: { ...noSites, total: 1, open: 1 },
    },
  ],
  sites: { ...noSites, total: 1, open: 1 },
});
