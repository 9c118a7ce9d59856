/** Everything the check of an upgrade's plan has to know, read from the registers as they are now. */

import { earliestStart, noticeKindOf } from '@perennial/domain/contracts/change-notice/periods';
import type { Site } from '@perennial/domain/customers/register/schema';
import { chosenSites } from '@perennial/domain/delivery/upgrade/check/check';
import {
  type KnownSite,
  siteAddresses,
  type UpgradeFacts,
} from '@perennial/domain/delivery/upgrade/check/facts';
import { releaseOf } from '@perennial/domain/delivery/upgrade/check/release';
import type { ValidPlanFields } from '@perennial/domain/delivery/upgrade/plan/valid-fields';
import type { Scope } from '@perennial/domain/scope/rules';
import { noticeTermsFor } from '../../contracts/change-notice/give.ts';
import { everyItem } from '../../every-item.ts';
import type { PlatformStore } from '../../open.ts';
import { siteInventories } from './inventory.ts';
import { siteSchedules } from './schedule.ts';

type Sources = Pick<
  PlatformStore,
  'registers' | 'calendars' | 'identity' | 'releases' | 'changes' | 'contracts' | 'agents'
>;

const knownSites = async (store: Sources, scope: Scope, now: number): Promise<KnownSite[]> => {
  const [sites, inventoryOf, scheduleOf, agents] = await Promise.all([
    everyItem<Site>((page) => store.registers.list(scope, 'sites', page)),
    siteInventories(store, scope, now),
    siteSchedules(store, scope),
    store.agents.list(scope),
  ]);
  const onWindows = new Set(agents.filter(({ platform }) => platform === 'win32').map(({ id }) => id));
  const hasDatabase = ({ readOnlyConnection, connection, target }: Site): boolean =>
    (readOnlyConnection ?? connection) !== undefined || target?.kind === 'agent';
  return sites.map((site) => ({
    id: site.id,
    name: site.name,
    customer: site.customer,
    ...(site.ring === undefined ? {} : { ring: site.ring }),
    staging: site.staging === true,
    ...(site.target?.kind === 'compose' && { isCompose: true }),
    hasTarget: site.target !== undefined,
    addresses: siteAddresses.filter((field) =>
      field === 'connection' ? hasDatabase(site) : site[field] !== undefined,
    ),
    ...(site.target?.kind === 'agent' && onWindows.has(site.target.id) && { isWindows: true }),
    inventory: inventoryOf(site),
    schedule: scheduleOf(site),
  }));
};

/**
 * `change`: number of the upgrade's entry in the change register, once it has one. The rest is what the caller knows of the
 * run. `scope` is the vendor's, whose registers the plan is held against.
 */
export const upgradeFacts = async (
  store: Sources,
  scope: Scope,
  plan: ValidPlanFields,
  {
    now,
    change,
    ...known
  }: Pick<UpgradeFacts, 'now' | 'author' | 'rehearsedMs' | 'begun'> & { change?: string },
): Promise<UpgradeFacts> => {
  const [sites, holders, releases, calendars, entry] = await Promise.all([
    knownSites(store, scope, now),
    store.identity.grants.holders(scope.tenant, now),
    store.releases.list(scope),
    store.calendars.list(scope),
    change === undefined ? undefined : store.changes.get(scope, change),
  ]);
  const kind = noticeKindOf(plan.risk, releaseOf(plan, { releases }));
  const told = { kind, sentAt: now, leastMs: plan.noticeMs ?? 0 };
  const noticeUntil: Record<string, number> = {};
  const planned = new Set(chosenSites(plan, { sites }).map(({ id }) => id));
  for (const [customer, own] of Map.groupBy(sites, (site) => site.customer)) {
    const ids = own.map(({ id }) => id).filter((id) => planned.has(id));
    const { terms, calendar } = await noticeTermsFor(store, scope, { customer, sites: ids }, told);
    noticeUntil[customer] = earliestStart(terms, told, calendar);
  }
  return {
    ...known,
    now,
    sites,
    holders,
    ...((await store.identity.vendors.settings(scope.tenant)).smallTeam && { smallTeam: true }),
    releases,
    noticeUntil,
    calendars: calendars.map(({ id, version }) => ({ id, version })),
    ...(change === undefined ? {} : { change: { no: change, ...(entry ? { entry } : {}) } }),
  };
};
