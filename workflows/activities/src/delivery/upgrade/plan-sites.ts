import type { UpgradeStepActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { chosenSites } from '@perennial/domain/delivery/upgrade/check/check';
import type { KnownSite } from '@perennial/domain/delivery/upgrade/check/facts';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { rehearsalId } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { waveTermsOf } from '@perennial/domain/delivery/upgrade/run/terms/of-plan';
import { namedSite } from '@perennial/domain/delivery/upgrade/site/rules';
import { divide } from '@perennial/domain/delivery/upgrade/waves/rules';
import { english } from '@perennial/messages/message';
import type { SitePlan } from '@perennial/store/delivery/site-upgrade/port';
import { revalidatePlan } from './check-plan.ts';
import type { UpgradeDeps } from './deps.ts';
import { openUpgrade } from './open-upgrade.ts';

const placeOf = (site: KnownSite, wave: number, { release }: UpgradePlan): SitePlan => ({
  ...namedSite({ site: site.id, siteName: site.name }),
  customer: site.customer,
  wave,
  to: release.version,
  from: site.inventory.installed.find(({ product }) => product === release.product)?.version ?? '',
});

export const planSites =
  (deps: UpgradeDeps): UpgradeStepActivities['planSites'] =>
  async ({ after, ...of }) => {
    const run = await openUpgrade(deps, of);
    const { plan, record } = run;
    const begun = run.sites.filter(({ wave }) => wave > 0 && wave <= after).map(({ site }) => site);
    const { facts, findings } = await revalidatePlan(deps, run, { begun });
    if (findings.length > 0) return { findings, waves: [] };
    const left = chosenSites(plan, facts).filter(({ id }) => !begun.includes(id));
    const { waves } = divide(left, plan.waves, after);
    const known = new Map(facts.sites.map((site) => [site.id, site]));
    const entered = waves.flatMap(({ number, sites }) =>
      sites.flatMap((id) => {
        const site = known.get(id);
        return site ? [placeOf(site, number, plan)] : [];
      }),
    );
    const source = plan.rehearsal.waived ? undefined : known.get(plan.rehearsal.site);
    // A scratch copy must not appear under the name of its live site.
    const name = plan.rehearsal.scratch ? undefined : source?.name;
    if (source) entered.unshift(placeOf({ ...source, id: rehearsalId(plan.rehearsal), name }, 0, plan));
    await deps.store.siteUpgrades.plan(of.tenant, of.no, {
      planHash: of.planHash,
      sites: entered,
      reason: english('site.notInPlan', { version: record.planVersion }),
    });
    return {
      findings: [],
      waves: waves.map((wave) => ({ ...waveTermsOf(plan, wave), sites: wave.sites.length })),
    };
  };
