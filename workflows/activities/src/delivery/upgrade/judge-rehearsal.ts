import type {
  UpgradeFinding,
  UpgradeStepActivities,
} from '@perennial/definitions/delivery/upgrade/activities';
import { hasInstructions } from '@perennial/domain/delivery/upgrade/manual/scripted';
import { recipeSteps } from '@perennial/domain/delivery/upgrade/plan/steps';
import { rehearsalId } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { plannedDowntimeMs } from '@perennial/domain/delivery/upgrade/site/downtime/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { assumedStepMs, siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { fromField, msg, trusted } from '@perennial/messages/message';
import { clippedEvidence } from '../../platform/flow/capped.ts';
import { revalidatePlan } from './check-plan.ts';
import type { UpgradeDeps } from './deps.ts';
import { mustHaveEnded, openUpgrade } from './open-upgrade.ts';

/** Undefined if the rehearsal's upgrade, rollback and verification all passed. */
const faultOf = (site: SiteUpgrade | undefined): UpgradeFinding | undefined => {
  const { outcome, rollback, blockers = [] } = site ?? {};
  if (outcome === 'rolled-back' && rollback?.cause === 'rehearsed') return undefined;
  const why = rollback?.cause === 'rehearsed' ? blockers[0] : (rollback ?? blockers[0]);
  const reason = why ? trusted(fromField('reason', why)) : msg('site.endedAs', { siteState: outcome ?? '-' });
  return {
    id: 'rehearsal',
    verdict: 'failed',
    waivable: false,
    ...clippedEvidence(
      msg('site.rehearsalFailed', { site: site?.siteName ?? site?.site ?? '-', why: reason }),
    ),
  };
};

export const judgeRehearsal =
  (deps: UpgradeDeps): UpgradeStepActivities['judgeRehearsal'] =>
  async (of) => {
    const run = await openUpgrade(deps, of);
    const { rehearsal, recipe } = run.plan;
    if (rehearsal.waived) {
      // A window must hold the rollback too.
      const assumedMs = hasInstructions(run.plan)
        ? plannedDowntimeMs(siteTermsOf(run.plan))
        : 2 * recipeSteps(recipe).length * assumedStepMs(rehearsal);
      return { findings: (await revalidatePlan(deps, run, { rehearsedMs: assumedMs })).findings };
    }
    const site = run.sites.find((one) => one.wave === 0 && one.site === rehearsalId(rehearsal));
    mustHaveEnded(site ? [site] : []);
    const fault = faultOf(site);
    if (fault || !site) return { findings: fault ? [fault] : [] };
    if (hasInstructions(run.plan)) {
      // People may have paused for a night, so they count with the time that the plan gives them.
      const plannedMs = plannedDowntimeMs(siteTermsOf(run.plan, site));
      return {
        findings: (await revalidatePlan(deps, run, { rehearsedMs: plannedMs })).findings,
        rehearsedMs: site.downtimeMs,
      };
    }
    // The rehearsal's downtime includes the rollback, so it is the worst case for a window.
    const rehearsedMs = site.downtimeMs;
    const { findings } = await revalidatePlan(deps, run, { rehearsedMs });
    return { findings, rehearsedMs };
  };
