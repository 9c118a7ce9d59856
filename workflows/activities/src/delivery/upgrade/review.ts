import type { UpgradeStepActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { isRehearsal, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { fromField, labelled, msg, type Text } from '@perennial/messages/message';
import { capped, clippedEvidence } from '../../platform/flow/capped.ts';
import type { UpgradeDeps } from './deps.ts';
import { mustHaveEnded, openUpgrade } from './open-upgrade.ts';

/** Why the site needs manual recovery. A verified rollback needs none. */
const whyOpen = ({ outcome, rollback, blockers: [blocker] }: SiteUpgrade): Text | undefined => {
  if (outcome !== 'failed') return undefined;
  if (rollback) return fromField('reason', rollback);
  return blocker ? fromField('reason', blocker) : msg('site.handedOver');
};

export const reviewUpgrade =
  (deps: UpgradeDeps): UpgradeStepActivities['reviewUpgrade'] =>
  async (of) => {
    const { sites: all } = await openUpgrade(deps, of);
    const sites = all.filter((site) => !isRehearsal(site));
    mustHaveEnded(sites);
    const left = sites.flatMap((site) => {
      const why = whyOpen(site);
      if (why === undefined) return [];
      return { id: `site ${site.site}`, ...clippedEvidence(labelled(site.site, why)) };
    });
    return {
      findings: capped(left.map((one) => ({ ...one, verdict: 'failed', waivable: true }))),
    };
  };
