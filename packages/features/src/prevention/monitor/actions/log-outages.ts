import type { Site } from '@perennial/domain/customers/register/schema';
import { monitorLimits } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { clip, siteIntervals } from '../rules/intervals.ts';

/** Logs a production site's downtime, also during maintenance. Late results can change it while results are kept. */
export const logOutages = async (
  { monitors, outages }: Store,
  scope: Scope,
  site: Site,
  now: number,
): Promise<void> => {
  const { tenant } = scope;
  const settled = now - monitorLimits.resultsKeptMs;
  const before = (await outages.logged(tenant, site.id)).filter(({ to }) => to === null || to > settled);
  const range = { from: Math.min(settled, before[0]?.from ?? settled), to: now };
  const [histories, productionOf] = await Promise.all([
    monitors.counted(tenant, [site.id], range),
    monitors.production(tenant, [site]),
  ]);
  const down = siteIntervals(histories, [], range, now).filter(({ state }) => state === 'down');
  const after = productionOf(site, site.customer)
    .flatMap((span) => clip(down, span))
    .map(({ from, to }) => ({ from, to: to === now ? null : to }));
  await outages.log(scope, site, before, after);
};
