import type { Site, VersionPlan } from '../../customers/register/schema.ts';
import { dateAt } from '../../time/dates.ts';
import { compareVersions } from '../release/versions.ts';
import type { Drift, PlannedVersion, SiteVersion, VersionState } from './rules.ts';

type Place = Pick<Site, 'id' | 'customer' | 'timeZone' | 'installed'>;

const stateOf = (installed: string | undefined, planned: PlannedVersion | undefined): VersionState => {
  if (!planned) return 'unplanned';
  if (installed === undefined) return 'missing';
  const order = compareVersions(installed, planned.version);
  if (order === 0) return 'as-planned';
  return order < 0 ? 'behind' : 'ahead';
};

/** Rows for exactly this site stand in place of those for every site of its customer that has the product. */
export const plansFor = (site: Place, product: string, plans: readonly VersionPlan[]): VersionPlan[] => {
  const theirs = plans.filter((plan) => plan.customer === site.customer && plan.product === product);
  const own = theirs.filter((plan) => plan.site === site.id);
  const has = (site.installed ?? []).some((one) => one.product === product);
  const rows = own.length > 0 ? own : theirs.filter((plan) => plan.site === undefined && has);
  return rows.toSorted((a, b) => a.on.localeCompare(b.on) || compareVersions(a.version, b.version));
};

/** By product, in their order. `now`: epoch ms; a plan holds from the first moment of its day at the site. */
export const siteVersions = (site: Place, plans: readonly VersionPlan[], now: number): SiteVersion[] => {
  const installed = new Map((site.installed ?? []).map(({ product, version }) => [product, version]));
  const named = plans.flatMap((plan) => (plan.site === site.id ? [plan.product] : []));
  const today = dateAt(site.timeZone, now);
  return [...new Set([...installed.keys(), ...named])].sort().map((product): SiteVersion => {
    const has = installed.get(product);
    const rows = plansFor(site, product, plans).map(({ id: plan, version, on }) => ({ plan, version, on }));
    const planned = rows.findLast(({ on }) => on <= today);
    const next = rows.find(({ on }) => on > today);
    return {
      product,
      ...(has === undefined ? {} : { installed: has }),
      ...(planned ? { planned } : {}),
      state: stateOf(has, planned),
      ...(next ? { next } : {}),
    };
  });
};

export const isDrift = ({ state }: SiteVersion): boolean =>
  state === 'behind' || state === 'ahead' || state === 'missing';

export const driftsOf = (site: Place, versions: readonly SiteVersion[]): Drift[] =>
  versions.flatMap((one) =>
    one.planned && isDrift(one)
      ? [{ ...one, planned: one.planned, site: site.id, customer: site.customer }]
      : [],
  );
