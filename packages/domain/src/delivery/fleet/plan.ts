/** The version plan as a customer reads it: what comes when, and which sites have it already. */
import type { Site, VersionPlan } from '../../customers/register/schema.ts';
import { dateAt } from '../../time/dates.ts';
import { compareVersions } from '../release/versions.ts';
import type { PlanEntry } from './rules.ts';
import { plansFor } from './versions.ts';

/** In the order of their dates. `now`: epoch ms. */
export const versionPlan = (
  sites: readonly Site[],
  plans: readonly VersionPlan[],
  now: number,
): PlanEntry[] =>
  plans
    .map(({ id: plan, customer, product, version, on, note }) => ({
      plan,
      customer,
      product,
      version,
      on,
      ...(note ? { note } : {}),
      sites: sites
        .filter((site) => plansFor(site, product, plans).some(({ id }) => id === plan))
        .map(({ id: site, timeZone, installed = [] }): PlanEntry['sites'][number] => {
          const has = installed.find((one) => one.product === product)?.version;
          const isThere = has !== undefined && compareVersions(has, version) >= 0;
          const isDue = on <= dateAt(timeZone, now);
          return {
            site,
            ...(has === undefined ? {} : { installed: has }),
            state: isThere ? 'done' : isDue ? 'late' : 'coming',
          };
        }),
    }))
    .toSorted((a, b) => a.on.localeCompare(b.on) || a.plan.localeCompare(b.plan));
