/** What the monitoring routes share: the site and range of a request, and states as of now. */
import { isPeriod, periodRange } from '@perennial/domain/contracts/attainment/period';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { invalidField, notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import {
  type Monitor,
  type MonitorState,
  monitorLimits,
} from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { contractIn } from '../rules/target.ts';
import { stateNow } from '../rules/track.ts';

export const tag = 'Monitoring';

export const siteOf = async ({ store }: IntakeDeps, scope: Scope, id: string): Promise<Site> => {
  const site = await store.registers.get(scope, 'sites', id);
  if (!site) throw notFound(msg('site.unknown', { site: id }));
  return site;
};

export const monitorAt = async (
  deps: IntakeDeps,
  scope: Scope,
  { id, monitor }: { id: string; monitor: string },
) => {
  const site = await siteOf(deps, scope, id);
  const found = (await deps.store.monitors.list(scope.tenant, [id])).find((one) => one.id === monitor);
  if (!found) throw notFound(msg('monitor.notFound', { site: id, id: monitor }));
  return { site, monitor: found };
};

const instant = z.iso.datetime({ offset: true, ...rule('input.timestamp') });

export const rangeQuery = z.strictObject({
  period: z
    .string()
    .refine(isPeriod, rule('monitor.period'))
    .optional()
    .describe('`2026`, `2026-Q1` or `2026-03`'),
  from: instant.optional(),
  to: instant.optional().describe('Default: now'),
});

/** `defaultMs`: the length of a range without `from`. */
export const rangeOf = (
  { period, from, to }: z.output<typeof rangeQuery>,
  timeZone: string,
  now: number,
  defaultMs: number,
): Span => {
  if (period !== undefined && from === undefined && to === undefined) return periodRange(period, timeZone);
  const end = to === undefined ? now : Date.parse(to);
  const start = from === undefined ? end - defaultMs : Date.parse(from);
  if (period !== undefined || start < 0 || end <= start || end - start > monitorLimits.rangeMs)
    throw invalidField('/from', 'range', msg('monitor.range'));
  return { from: start, to: end };
};

/** Each site's maintenance in the range, as its contract defines it. */
export const maintenanceIn = async (
  { store }: IntakeDeps,
  scope: Scope,
  sites: readonly Site[],
  range: Span,
) => {
  const [spansAt, contracts] = await Promise.all([
    store.monitors.maintenance(scope.tenant, sites, range),
    store.contracts.list(scope),
  ]);
  return new Map(
    sites.map((site) => [
      site.id,
      spansAt(site, contractIn(contracts, site, range)?.availability?.weeklyWindows ?? true),
    ]),
  );
};

export const currentState = (
  { tracker, settings }: Monitor,
  maintenance: readonly Span[] = [],
  now: number,
): { state: MonitorState; since?: number } => {
  if (!settings.enabled) return { state: 'unknown' };
  if (maintenance.some(({ from, to }) => from <= now && now < to)) return { state: 'maintenance' };
  const { state, at } = stateNow(tracker, now);
  return { state, ...(at > 0 && { since: at }) };
};

export const monitorViews = async (
  deps: IntakeDeps,
  scope: Scope,
  sites: readonly Site[],
  monitors: readonly Monitor[],
) => {
  const now = deps.now();
  const [maintenance, outages] = await Promise.all([
    maintenanceIn(deps, scope, sites, { from: now, to: now + 1 }),
    deps.store.outages.within(
      scope.tenant,
      sites.map(({ id }) => id),
      { from: Infinity, to: Infinity },
    ),
  ]);
  return monitors.map((monitor) => {
    const outage = outages.find((one) => one.site === monitor.site && one.monitors.includes(monitor.id));
    const flapping = monitor.tracker?.flapping ?? false;
    return {
      ...monitor,
      ...currentState(monitor, maintenance.get(monitor.site), now),
      flapping,
      ticket: outage?.ticket,
      ticketRefused: outage?.refused,
    };
  });
};
