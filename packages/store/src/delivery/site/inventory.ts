/** What sites have, put together from the registers as they are now. */
import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteInventory } from '@perennial/domain/delivery/release/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '../../every-item.ts';
import type { PlatformStore } from '../../open.ts';

type Sources = Pick<PlatformStore, 'registers' | 'identity'>;

/** By customer, courses of which somebody has a record that is valid at `now`. */
const coursesBy = async (
  { registers, identity }: Sources,
  scope: Scope,
  now: number,
): Promise<Map<string | undefined, Set<string>>> => {
  const people = await everyItem((page) => registers.list(scope, 'people', page));
  const customerOf = new Map(people.map(({ id, customer }) => [id, customer]));
  const found = new Map<string | undefined, Set<string>>();
  for (const { person, course, date, expiresAt } of await identity.training.list(scope))
    if (date <= now && now < expiresAt) {
      const customer = customerOf.get(person);
      found.set(customer, (found.get(customer) ?? new Set()).add(course));
    }
  return found;
};

/** For many sites at once: what they share is read once. */
export const siteInventories = async (
  store: Sources,
  scope: Scope,
  now: number,
): Promise<(site: Site) => SiteInventory> => {
  const interfaces = Map.groupBy(
    await everyItem((page) => store.registers.list(scope, 'interfaces', page)),
    ({ site }) => site,
  );
  const courses = await coursesBy(store, scope, now);
  return (site) => ({
    site: site.id,
    installed: site.installed ?? [],
    platforms: site.platforms ?? [],
    interfaces: (interfaces.get(site.id) ?? []).map(({ id, kind, version }) => ({
      id,
      kind,
      ...(version === undefined ? {} : { version }),
    })),
    customizations: site.customizations ?? [],
    courses: [...(courses.get(site.customer) ?? [])],
  });
};
