/** The one path of results into the store, from the scheduler and from site agents. */

import { type BusinessHours, businessHours } from '@perennial/domain/contracts/calendar/hours';
import type { Monitor } from '@perennial/domain/prevention/availability/rules';
import type { ScheduledResult } from '@perennial/domain/prevention/probe/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { type Found, judge } from '../rules/judge.ts';

export const monitorScope = (tenant: string): Scope => ({
  tenant,
  actor: systemActor,
  requestId: 'monitoring',
});

export const checkIdOf = (monitor: string): string => `monitor/${monitor}`;

/** The calendar by which a monitor is judged. */
export const hoursOf = async (
  { calendars }: Store,
  { tenant, settings }: Pick<Monitor, 'tenant' | 'settings'>,
): Promise<BusinessHours> => {
  const id = settings.interface?.calendar;
  const calendar = id === undefined ? undefined : await calendars.get(monitorScope(tenant), id);
  if (!calendar) return businessHours({ kind: '24x7' });
  const hours = { kind: 'calendar', id: calendar.id, version: calendar.version } as const;
  return businessHours(hours, await calendars.lookup(tenant, [hours]));
};

/** An agent sends at most this many at once, the oldest first. */
const fullBatch = 400;

export const recordAgentResults = async (
  store: Store,
  { tenant, site }: { tenant: string; site: string },
  results: readonly ScheduledResult[],
): Promise<void> => {
  const byCheck: Map<string, Found[]> = Map.groupBy(results, ({ check }) => check);
  const recordings = [];
  for (const monitor of await store.monitors.list(tenant, [site])) {
    const found = byCheck.get(checkIdOf(monitor.id));
    if (!found || monitor.settings.probe.how === 'heartbeat') continue;
    const hours = await hoursOf(store, monitor);
    recordings.push({ ...monitor, results: found.map((one) => judge(monitor, one, hours)) });
  }
  if (recordings.length === 0) return;
  // The recovery may be in the next batch, and then nobody is to be paged.
  await store.monitors.record(recordings, { reviewInMs: results.length >= fullBatch ? 5_000 : 0 });
};
