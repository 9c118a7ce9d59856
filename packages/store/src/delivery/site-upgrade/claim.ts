/** Locks a site for one upgrade at a time. */
import { holdsSite } from '@perennial/domain/delivery/upgrade/site/rules';
import type { StoreContext } from '../../core/context.ts';
import type { SiteOf } from './port.ts';
import { siteKey } from './row.ts';

/** Grace period until a new holder's record shows it as running. */
const claimGraceMs = 30_000;

/** Scope-free. Locks the site. Returns undefined on success, or the number of the upgrade that holds it. */
export const claimSite =
  ({ rows, transact, now }: StoreContext) =>
  ({ tenant, upgrade, site }: SiteOf): Promise<string | undefined> =>
    transact(async (session) => {
      const _id = `${tenant}/${site}`;
      const last = await rows.siteClaims.findOne({ _id }, { session });
      if (last && last.upgrade !== upgrade) {
        const key = siteKey(tenant, last.upgrade, site);
        const holder = (await rows.siteUpgrades.findOne({ _id: key }, { session }))?.record;
        const isNew = holder?.outcome === undefined && now() < last.at + claimGraceMs;
        if (holder && (isNew || holdsSite(holder))) return last.upgrade;
      }
      const claim = { tenant, upgrade, at: now() };
      if (last) await rows.siteClaims.updateOne({ _id }, { $set: claim }, { session });
      else await rows.siteClaims.insertOne({ _id, ...claim }, { session });
      return undefined;
    });
