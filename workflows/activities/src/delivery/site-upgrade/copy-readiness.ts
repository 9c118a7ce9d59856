/** Stops the pre-flight if the rehearsal has shown that a rollback could make no safety copy. */

import { isInstruction } from '@perennial/domain/delivery/upgrade/manual/rules';
import { rehearsalId } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { copyMethodOf } from '@perennial/domain/delivery/upgrade/safety-copy/method';
import { systemActor } from '@perennial/domain/scope/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import type { Observation } from './observations.ts';
import { earlierBackups } from './save-copy.ts';

const id = 'site.copyMethod';

/** The plan decides for all of its sites. An acceptance decides for one, also in its later upgrades. */
export const copyReadiness = async (
  deps: SiteDeps,
  { plan, signedPlan, record }: OpenSite,
): Promise<Observation[]> => {
  const { tenant, upgrade, site, wave } = record;
  const { safetyCopy, recipe, rehearsal } = signedPlan;
  const isDecided = safetyCopy?.rerunBackup !== undefined || safetyCopy?.onFailure === 'restore';
  if (wave === 0 || isDecided || isInstruction(recipe.backup.run)) return [];
  const { siteUpgrades } = deps.store;
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const rehearsed = await siteUpgrades.get(scope, upgrade, rehearsalId(rehearsal));
  const backups = rehearsed ? await earlierBackups(deps, { plan, record: rehearsed }) : [];
  if (backups.length === 0 || copyMethodOf(plan, upgrade, backups)) return [];
  const wasAccepted = (await siteUpgrades.atSite(tenant, site)).some(({ steps }) =>
    steps.some((step) => step.id === id && step.accepted),
  );
  const step = recipe.backup.id;
  return [
    wasAccepted
      ? { id, tookMs: 0, verdict: 'passed', warning: true, ...asEvidence(msg('copy.willPause', { step })) }
      : { id, tookMs: 0, verdict: 'failed', ...asEvidence(msg('copy.undecided', { step })) },
  ];
};
