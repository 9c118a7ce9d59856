/** What sites have against what was planned for them, from the registers as they are now. */

import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteVersion } from '@perennial/domain/delivery/fleet/rules';
import { siteVersions } from '@perennial/domain/delivery/fleet/versions';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Page } from '../../core/page.ts';
import { everyItem } from '../../every-item.ts';
import type { PlatformStore } from '../../open.ts';

export type FleetSite = { site: Site; versions: SiteVersion[] };

/** One page of sites, by their ids. `now`: epoch ms. */
export const fleetPage = async (
  { registers }: Pick<PlatformStore, 'registers'>,
  scope: Scope,
  page: { limit: number; cursor?: string; customer?: string },
  now: number,
): Promise<Page<FleetSite>> => {
  const { customer, ...of } = page;
  const where = customer === undefined ? {} : { where: { customer } };
  const [{ items, ...more }, plans] = await Promise.all([
    registers.list(scope, 'sites', { ...of, ...where }),
    everyItem((rows) => registers.list(scope, 'version-plans', { ...rows, ...where })),
  ]);
  return { ...more, items: items.map((site) => ({ site, versions: siteVersions(site, plans, now) })) };
};
