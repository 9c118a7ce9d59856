import type { UpgradeStepActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { hasInstructions } from '@perennial/domain/delivery/upgrade/manual/scripted';
import { mayFollowRollout } from '@perennial/domain/delivery/upgrade/rehearsal/follow';
import { everyItem } from '@perennial/store/every-item';
import type { UpgradeDeps } from './deps.ts';
import { openUpgrade } from './open-upgrade.ts';

export const checkStaging =
  (deps: UpgradeDeps): UpgradeStepActivities['checkStaging'] =>
  async (of) => {
    const { store } = deps;
    const { scope, plan, sites } = await openUpgrade(deps, of);
    const { site: id, scratch, waived } = plan.rehearsal;
    const staging = sites.find(({ site, wave }) => site === id && wave === 0);
    // Manual steps would keep the upgrade open for work that nobody has asked for.
    if (scratch || waived || hasInstructions(plan) || staging?.outcome !== 'rolled-back')
      return { findings: [], follows: false };
    const [registered, upgrades] = await Promise.all([
      everyItem((page) => store.registers.list(scope, 'sites', page)),
      store.siteUpgrades.atSite(of.tenant, id),
    ]);
    const isInUse = upgrades.some(({ outcome, state }) => outcome === undefined && state !== 'planned');
    const rollout = { staging: id, product: plan.release.product, from: staging.from, sites };
    return { findings: [], follows: !isInUse && mayFollowRollout(rollout, registered) };
  };
