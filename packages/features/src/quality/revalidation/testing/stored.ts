/** An upgrade of one site whose protocol has been drafted. */

import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import type { Scope } from '@perennial/domain/scope/rules';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import type { Store } from '../../../store.ts';
import { draftProtocols } from '../actions/draft-protocols.ts';
import { refreshSite } from '../actions/refresh.ts';
import { siteUpgradeOf } from '../queries/pack.ts';

export const storedRevalidation = async (
  store: Store,
  scope: Scope,
  site: string,
  fields: Partial<UpgradePlan>,
  now = Date.now(),
) => {
  const { tenant } = scope;
  const upgrade = await store.upgrades.nextNumber(tenant);
  const opening = anUpgrade({ tenant, no: upgrade, customer: 'acme', plan: aPlan(fields) }, now);
  const { plan, hash: planHash } = opening.plan;
  await store.upgrades.open(scope, opening);
  const sites = [plan.rehearsal.site, site].map((id, wave) => ({
    site: id,
    wave,
    customer: 'acme',
    from: '1.0.0',
    to: '1.1.0',
  }));
  await store.siteUpgrades.plan(tenant, upgrade, { planHash, sites, reason: 'planned' });
  await draftProtocols(store, scope, { no: upgrade, plan, planHash, owner: 'ann', now });
  const [stored] = (await store.revalidations.list(scope, { upgrade })).items;
  if (!stored) throw new Error(`${site} got no protocol`);
  const changeSite = async (changed: Partial<SiteUpgrade>) => {
    const old = await siteUpgradeOf(store, stored);
    const record = { ...old, ...changed, rev: old.rev + 1 };
    await store.siteUpgrades.flush({ workflowId: 'w', runId: 'r', record, events: [], deliveries: [] });
    await refreshSite(store, record);
  };
  return { no: stored.no, upgrade, planHash, changeSite };
};
