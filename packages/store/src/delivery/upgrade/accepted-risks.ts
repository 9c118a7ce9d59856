import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { iso } from '@perennial/domain/time/iso';
import { asEvidence, evidenceIn } from '@perennial/messages/message';
import type { UpgradeRepository } from './repository.ts';

type AcceptedRisk = Awaited<ReturnType<UpgradeRepository['accepted']>>[number] & { site?: string };

/** Those of the whole upgrade and of its sites, oldest first. */
export const acceptedRisks = async (
  { upgrades }: { upgrades: UpgradeRepository },
  record: UpgradeRecord,
  sites: readonly SiteUpgrade[],
): Promise<AcceptedRisk[]> => {
  const own = await upgrades.accepted(record);
  const atSites = sites.flatMap(({ site, steps, rehearsed }) =>
    [...(rehearsed?.steps ?? []), ...steps].flatMap(({ id: finding, accepted, ...step }) =>
      accepted
        ? {
            site,
            finding,
            ...asEvidence(evidenceIn(step)),
            ...accepted,
            at: iso(accepted.at),
          }
        : [],
    ),
  );
  return [...own, ...atSites].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
};
