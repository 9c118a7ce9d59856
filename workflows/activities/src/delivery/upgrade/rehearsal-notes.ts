import type { MayChange } from '@perennial/domain/delivery/site-data/rules';
import type { PlanFinding } from '@perennial/domain/delivery/upgrade/check/facts';
import { rehearsalWarnings } from '@perennial/domain/delivery/upgrade/check/rehearsal-warnings';
import { deletionsOf } from '@perennial/domain/delivery/upgrade/data/deletions';
import { allNames, mergeNames } from '@perennial/domain/delivery/upgrade/data/names';
import type { UpgradeDeps } from './deps.ts';
import type { OpenUpgrade } from './open-upgrade.ts';

/** The warnings of the rehearsal, and its draft of `mayChange`. Empty until it has ended. */
export const rehearsalNotes = async (
  { siteUpgrades }: UpgradeDeps['store'],
  { scope, record }: Pick<OpenUpgrade, 'scope' | 'record'>,
): Promise<{ warnings: PlanFinding[]; mayChange?: MayChange }> => {
  const site = await siteUpgrades.get(scope, record.no, record.terms.rehearsal);
  if (site?.outcome !== 'rolled-back') return { warnings: [] };
  const after = await siteUpgrades.readings.get(site, 'after');
  const { columns: dropped } = deletionsOf({}, await siteUpgrades.readings.get(site, 'before'), after);
  const draft = mergeNames(after?.draft);
  return {
    warnings: rehearsalWarnings(site, await siteUpgrades.evidence(site), draft, after?.warnings, dropped),
    // An empty list of objects says that the schema must not change.
    ...((allNames(draft).length > 0 || draft.objects) && { mayChange: draft }),
  };
};
