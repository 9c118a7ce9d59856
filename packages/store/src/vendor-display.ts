import { displayOfStaff } from '@perennial/domain/flow/display/of-vendor';
import type { Display } from '@perennial/domain/flow/display/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from './every-item.ts';
import type { PlatformStore } from './ports.ts';

export type DisplayOf = (tenant: string) => Promise<Display>;

const cacheMs = 2_000;
/** Bounds the cost of starting a workflow; of a larger register this is a sample. */
const maxPeople = 2_000;

/** Returns a vendor's language and time zone for Temporal UI. Cached briefly: a burst of tickets reads the register once. */
export const vendorDisplays = (
  { registers }: Pick<PlatformStore, 'registers'>,
  now = Date.now,
): DisplayOf => {
  const cache = new Map<string, { display: Promise<Display>; expiresAt: number }>();
  const read = async (tenant: string): Promise<Display> => {
    const scope = { tenant, actor: systemActor, requestId: 'vendor-display' };
    const people = await everyItem((page) => registers.list(scope, 'people', page), maxPeople);
    return displayOfStaff(
      people.filter(({ customer }) => customer === undefined),
      now(),
    );
  };
  return (tenant) => {
    const cached = cache.get(tenant);
    if (cached && now() < cached.expiresAt) return cached.display;
    const display = read(tenant);
    cache.set(tenant, { display, expiresAt: now() + cacheMs });
    return display;
  };
};
