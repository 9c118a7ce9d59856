import type { UpgradePlan } from '../../plan/rules.ts';
import { selectSites } from '../../plan/select.ts';
import { isSigned, type UpgradeRecord } from '../../run/rules.ts';
import type { SiteUpgrade } from '../rules.ts';
import { siteTermsOf } from '../terms/rules.ts';
import type { Renewal, RenewalRefusal } from './rules.ts';

type CurrentUpgrade = {
  run: UpgradeRecord;
  /** The run's current plan. */
  plan: UpgradePlan;
  /** From the master data. */
  ring?: string;
  /** The rehearsal's timings. */
  rehearsed?: Pick<SiteUpgrade, 'took' | 'stages' | 'safetyCopies'>;
};

/** Why the upgrade's state forbids starting a site of this wave, if it does. */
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

/** Ignores the currently installed version, because the site may be half upgraded. */
const takesPart = ({ site: id, customer, from }: SiteUpgrade, { plan, ring }: CurrentUpgrade): boolean => {
  const { select, release } = plan;
  const installed = [{ product: release.product, version: from }];
  const place = { id, customer, staging: false, installed, ...(ring === undefined ? {} : { ring }) };
  return selectSites(select, release, [place]).length > 0;
};

/**
 * Undefined if the site keeps its plan: it is running, upgraded or the rehearsal site, or the plan is unchanged.
 * Rollbacks always use the plan that upgraded the site.
 */
export const renewalOf = (site: SiteUpgrade, now: CurrentUpgrade): Renewal | undefined => {
  const { wave, outcome, planHash } = site;
  if (wave === 0 || outcome === undefined || outcome === 'done') return undefined;
  const { run, plan, rehearsed } = now;
  const refusal = refusalToBegin(run, site);
  if (refusal) return { refusal };
  if (run.planHash === planHash) return undefined;
  if (!takesPart(site, now)) return { refusal: 'plan.leftOut' };
  return { planHash: run.planHash, to: plan.release.version, terms: siteTermsOf(plan, rehearsed) };
};
