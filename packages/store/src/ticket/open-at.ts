import type { Scope } from '@perennial/domain/scope/rules';
import { openStates } from '@perennial/domain/ticket/rules';
import { sharedRead } from '../core/batch.ts';
import type { StoreContext } from '../core/context.ts';
import { counterOf } from './number.ts';

/** Takes the ticket number from the key, so that only keys need to be read. */
const numberIn = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

/** Initial size and growth factor of the searched number range. */
const firstWindow = 32;
const growth = 4;

/**
 * A site's open tickets, newest first. Sorting all matches is slow at a busy site, so this searches widening ranges
 * of numbers until it has enough.
 */
export const openAt = ({ rows }: StoreContext) => {
  type Place = { tenant: string; customer: string | undefined; site: string; limit: number };
  const read = sharedRead(async ({ tenant, customer, site, limit }: Place): Promise<string[]> => {
    const found: string[] = [];
    let below = Number.MAX_SAFE_INTEGER;
    let from = (await counterOf(rows, tenant)) - firstWindow;
    for (let width = firstWindow; found.length < limit; width *= growth, below = from, from -= width) {
      const ids = await rows.tickets
        .find({
          tenant,
          site,
          number: { $gte: from, $lt: below },
          state: { $in: openStates },
          ...(customer === undefined ? {} : { customer }),
        })
        .sort({ number: -1, _id: -1 })
        .limit(limit - found.length)
        .project<{ _id: string }>({ _id: 1 })
        .toArray();
      found.push(...ids.map(({ _id }) => numberIn(_id)));
      if (from <= 0) break;
    }
    return found;
  });
  return ({ tenant, customer }: Scope, site: string, limit: number): Promise<string[]> =>
    read({ tenant, customer, site, limit });
};

export const runsAt = ({ rows }: StoreContext) => {
  const read = sharedRead(async ({ tenant, site }: { tenant: string; site: string }): Promise<string[]> => {
    const found = await Promise.all([
      rows.migrations.distinct('record.no', { tenant, open: true, 'record.site': site }),
      rows.siteUpgrades.distinct('upgrade', { tenant, site, open: true, state: { $ne: 'planned' } }),
    ]);
    return found.flat();
  });
  return (tenant: string, site: string): Promise<string[]> => read({ tenant, site });
};
