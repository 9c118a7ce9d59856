import type { UpgradePlan } from '../../plan/rules.ts';
import { selectSites } from '../../plan/select.ts';
import { isSigned, type UpgradeRecord } from '../../run/rules.ts';
import type { SiteUpgrade } from '../rules.ts';
import { siteTermsOf } from '../terms/rules.ts';
import type { Renewal, RenewalRefusal } from './rules.ts';

type Now = {
  run: UpgradeRecord;
  /** The one the run has. */
  plan: UpgradePlan;
  /** As the register has it. */
  ring?: string;
  /** What the rehearsal left. */
  rehearsed?: Pick<SiteUpgrade, 'took' | 'stages'>;
};

/** Why nothing may begin at a site of this wave, as far as the upgrade itself goes. */
const refusalToBegin = (
  run: UpgradeRecord,
  { wave }: Pick<SiteUpgrade, 'wave'>,
): RenewalRefusal | undefined => {
  if (!isSigned(run)) return 'plan.unsigned';
  if (run.outcome !== undefined) return undefined;
  if (run.phase === 'notice') return 'notice.running';
  const own = run.waves.find(({ number }) => number === wave);
  return own && own.startedAt === undefined ? 'site.planned' : undefined;
};

/** Whether the plan is for the site; the version it has decides nothing, as it may have been left between two. */
const takesPart = ({ site: id, customer, from }: SiteUpgrade, { plan, ring }: Now): boolean => {
  const { select, release } = plan;
  const installed = [{ product: release.product, version: from }];
  const place = { id, customer, staging: false, installed, ...(ring === undefined ? {} : { ring }) };
  return selectSites(select, release, [place]).length > 0;
};

/**
 * Undefined where the site goes on by its own plan: it is under way or on the new version, it is where the upgrade is rehearsed,
 * or the plan is still the same. Ways back always go by the plan the site was upgraded by.
 */
export const renewalOf = (site: SiteUpgrade, now: Now): Renewal | undefined => {
  const { wave, outcome, planHash } = site;
  if (wave === 0 || outcome === undefined || outcome === 'done') return undefined;
  const { run, plan, rehearsed } = now;
  const refusal = refusalToBegin(run, site);
  if (refusal) return { refusal };
  if (run.planHash === planHash) return undefined;
  if (!takesPart(site, now)) return { refusal: 'plan.leftOut' };
  return { planHash: run.planHash, to: plan.release.version, terms: siteTermsOf(plan, rehearsed) };
};
