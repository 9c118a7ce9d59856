/** When a site may be worked on, put together from the registers and calendars as they are now. */

import type { Site } from '@perennial/domain/customers/register/schema';
import type { Freeze, MaintenanceWindows, SiteSchedule } from '@perennial/domain/delivery/freeze/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '../../every-item.ts';
import type { PlatformStore } from '../../open.ts';

type Sources = Pick<PlatformStore, 'registers' | 'calendars'>;

const windowsOf = ({ timeZone, maintenance }: Site): MaintenanceWindows => ({
  timeZone,
  weekly: maintenance?.weekly ?? [],
  extra: (maintenance?.extra ?? []).map(({ from, to }) => ({ from: Date.parse(from), to: Date.parse(to) })),
});

const covers = ({ customer, site }: Freeze, of: Site): boolean =>
  (customer === undefined || customer === of.customer) && (site === undefined || site === of.id);

/** For many sites at once: what they share is read once. */
export const siteSchedules = async (
  { registers, calendars }: Sources,
  { tenant, requestId }: Scope,
): Promise<(site: Site) => SiteSchedule> => {
  // Most freezes belong to no customer, and hold for each.
  const scope: Scope = { tenant, actor: systemActor, requestId };
  const freezes: Freeze[] = await everyItem((page) => registers.list(scope, 'freezes', page));
  const named = new Set(freezes.flatMap(({ when }) => ('calendar' in when ? [when.calendar] : [])));
  const known = (await Promise.all([...named].map((id) => calendars.get(scope, id)))).flatMap(
    (one) => one ?? [],
  );
  return (site) => ({
    windows: windowsOf(site),
    freezes: freezes.filter((freeze) => covers(freeze, site)),
    calendars: known,
  });
};

/** Undefined where there is no such site. */
export const siteSchedule = async (
  store: Sources,
  scope: Scope,
  id: string,
): Promise<SiteSchedule | undefined> => {
  const site = await store.registers.get(scope, 'sites', id);
  return site && (await siteSchedules(store, scope))(site);
};
