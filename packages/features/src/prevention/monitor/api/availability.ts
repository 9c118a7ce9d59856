/** What customers see too: availability and current status. Probes and their evidence are left out. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { instantOf, localAt } from '@perennial/domain/contracts/calendar/zone';
import { registerId } from '@perennial/domain/customers/register/id';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { coversPeriod, narrowedTo } from '@perennial/domain/platform/access/period';
import {
  type Monitor,
  type MonitorState,
  monitorLimits,
  type Outage,
} from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { windowsOf } from '@perennial/store/prevention/availability/site-history';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { availabilityAt, sitesOf } from '../queries/availability.ts';
import { withIncidents } from '../rules/incidents.ts';
import { availabilityOf, clip, countedSpans, downtimeOf, overlay } from '../rules/intervals.ts';
import { currentState, maintenanceIn, rangeOf, rangeQuery, siteOf, tag } from './read.ts';
import { availabilityList, siteAvailabilitySchema, statusSchema } from './responses.ts';

const listQuery = rangeQuery.extend({ customer: registerId.optional() });

const named = ({ id, name, customer }: Site) => ({ site: id, name, customer });

const outageView = (monitors: readonly Monitor[]) => (outage: Outage) => ({
  ...outage,
  monitors: outage.monitors.map((id) => monitors.find((one) => one.id === id)?.settings.name ?? id),
});

/** As in the site's intervals, except that a monitor which does not count towards availability can degrade it. */
const siteState = (
  monitors: readonly { availability: boolean; state: MonitorState; since?: number }[],
): MonitorState => {
  const seen = monitors.filter(({ state, since }) => state !== 'unknown' || since !== undefined);
  const hasCounted = monitors.some(({ availability }) => availability);
  const states = seen.flatMap(({ availability, state }): MonitorState[] => {
    if (availability || !hasCounted) return [state];
    return state === 'down' || state === 'degraded' ? ['degraded'] : [];
  });
  return overlay(states.map((state) => ({ from: 0, to: 1, state })))[0]?.state ?? 'unknown';
};

const lastDays = (timeZone: string, now: number): Span[] => {
  const today = Math.floor(localAt(timeZone, now) / dayMs);
  const startOf = (day: number) => instantOf(timeZone, day * dayMs);
  return Array.from({ length: 30 }, (_, i) => ({
    from: startOf(today - 29 + i),
    to: startOf(today - 28 + i),
  }));
};

/** The last 30 days by default. An auditor's range is cut to their grant. */
const grantedRange = (
  scope: Scope,
  asked: Parameters<typeof rangeOf>[0],
  timeZone: string,
  now: number,
): Span => {
  const { from = 0, to = 0 } = narrowedTo(
    scope,
    rangeOf(asked, timeZone, Math.min(now, scope.period?.to ?? now), 30 * dayMs),
  );
  return { from, to: Math.max(from, to) };
};

export const availabilityRoutes: Routes = (app, deps) => {
  const { store } = deps;
  /** A period is in the time zone of the customer's contract, as its credits are. */
  const zonesOf = async (scope: Scope) => {
    const contracts = await store.contracts.list(scope);
    const zones = new Map(
      contracts.toSorted((a, b) => a.from.localeCompare(b.from)).map((one) => [one.customer, one.timeZone]),
    );
    return (site: Site): string => zones.get(site.customer) ?? site.timeZone;
  };
  route(app, {
    method: 'get',
    path: '/v1/availability',
    permission: 'availability.read',
    summary: 'List the availability of the monitored sites',
    description: 'Default: the last 30 days.',
    tag,
    query: listQuery,
    response: availabilityList,
    handle: async (c, { readQuery, respond }) => {
      const [{ scope }, now, { customer, ...asked }] = [c.var, deps.now(), readQuery()];
      const [sites, zoneOf] = await Promise.all([sitesOf(store, scope), zonesOf(scope)]);
      const wanted = sites.filter((site) => (customer ?? site.customer) === site.customer);
      const rangeIn = (zone: string) => grantedRange(scope, asked, zone, now);
      const range = rangeIn(wanted[0] ? zoneOf(wanted[0]) : defaultTimeZone);
      const found = await Promise.all(
        [...Map.groupBy(wanted, zoneOf)].map(([zone, some]) =>
          availabilityAt(store, scope, some, rangeIn(zone), { now }),
        ),
      );
      const items = found.flat().map(({ intervals: _, ...one }) => ({ ...one, ...named(one.site) }));
      return respond({ ...range, items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/sites/:id/availability',
    permission: 'availability.read',
    summary: 'Get a site’s availability with the intervals behind it',
    description: 'Default: the last 30 days.',
    tag,
    query: rangeQuery,
    response: siteAvailabilitySchema,
    handle: async (c, { readQuery, respond }) => {
      const [{ scope }, now] = [c.var, deps.now()];
      const site = await siteOf(deps, scope, c.req.param('id'));
      const range = grantedRange(scope, readQuery(), (await zonesOf(scope))(site), now);
      const [
        [found = { ...availabilityOf([], clip([range], { from: 0, to: now })), intervals: [] }],
        outages,
        monitors,
      ] = await Promise.all([
        availabilityAt(store, scope, [site], range, { now }),
        range.from < range.to ? store.outages.within(scope.tenant, [site.id], range) : [],
        store.monitors.histories(scope.tenant, site.id, range),
      ]);
      const past = { from: range.from, to: Math.min(range.to, now) };
      const failures = monitors.flatMap((one) =>
        countedSpans(one, past)
          .flatMap((span) => downtimeOf(one, span, now))
          .filter(({ to }) => to > now - monitorLimits.resultsKeptMs && (to < now || !one.isRunning))
          .map((span) => ({ ...span, monitor: one.id, name: one.settings.name })),
      );
      const falseAlarms = monitors.flatMap(({ falseAlarms, settings: { name } }) =>
        clip(falseAlarms, range).map((one) => ({ ...one, name })),
      );
      return respond({
        ...found,
        ...named(site),
        ...range,
        outages: outages.map(outageView(monitors)),
        failures,
        falseAlarms,
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/status',
    permission: 'availability.read',
    summary: 'List the current status of the monitored sites',
    description: 'Also lists a site without monitors while it has a P1 incident.',
    tag,
    query: z.object({ site: registerId.optional() }),
    response: list(statusSchema),
    handle: async (c, { readQuery, respond }) => {
      const only = readQuery().site;
      const [{ scope }, now] = [c.var, deps.now()];
      if (!coversPeriod(scope, now - 30 * dayMs, now)) return respond({ items: [] });
      const readable = await sitesOf(store, scope);
      const sites = readable.filter(({ id }) => id === (only ?? id));
      const ids = sites.map(({ id }) => id);
      const [all, history, maintenance, outages, reported] = await Promise.all([
        store.monitors.list(scope.tenant, ids),
        availabilityAt(store, scope, sites, { from: now - 31 * dayMs, to: now }, { now }),
        maintenanceIn(deps, scope, sites, { from: now - dayMs, to: now + 14 * dayMs }),
        store.outages.within(scope.tenant, ids, { from: Infinity, to: Infinity }),
        store.monitors.incidents(
          scope.tenant,
          readable.map(({ id }) => id),
        ),
      ]);
      const bySite = Map.groupBy(
        all.filter(({ settings }) => settings.enabled),
        ({ site }) => site,
      );
      const daysIn = new Map(
        [...new Set(sites.map(({ timeZone }) => timeZone))].map((zone) => [zone, lastDays(zone, now)]),
      );
      const items = sites.flatMap((site) => {
        const [own = [], spans] = [bySite.get(site.id), maintenance.get(site.id)];
        const incidents = reported.filter((one) =>
          one.isSiteUnknown ? one.customer === site.customer && !site.staging : one.site === site.id,
        );
        if (own.length === 0 && incidents.length === 0) return [];
        const monitors = own.map((one) => ({
          id: one.id,
          ...one.settings,
          ...currentState(one, spans, now),
        }));
        const { intervals = [], target } = history.find((one) => one.site === site) ?? {};
        const month = { from: daysIn.get(site.timeZone)?.[0]?.from ?? now, to: now };
        const { percent, coverage } = availabilityOf(clip(intervals, month), [month]);
        const days = (daysIn.get(site.timeZone) ?? []).map((day) => ({
          ...day,
          ...availabilityOf(clip(intervals, day), clip([day], month)),
        }));
        return {
          ...named(site),
          monitors,
          target,
          days,
          state: withIncidents(siteState(monitors), incidents),
          incidents,
          percent,
          coverage,
          outages: outages.filter((one) => one.site === site.id).map(outageView(own)),
          nextMaintenance: spans?.find(({ to }) => to > now),
          plannedMaintenance: windowsOf(site)
            .extra.filter(({ to }) => to > now)
            .toSorted((a, b) => a.from - b.from),
        };
      });
      return respond({ items });
    },
  });
};
