/** Brings a site's outages and their tickets up to date. Every step can be repeated after a crash. */

import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { UseCaseDeps } from '../../../deps.ts';
import { outageReviewPrefix } from '../../../desk/ticket/notices/table.ts';
import type { Review } from '../queries/reviews.ts';
import { planOutages } from '../rules/outages.ts';
import { contractIn } from '../rules/target.ts';
import { logOutages } from './log-outages.ts';
import { heldForMs, noteOnTicket, openOutageTicket, reopenWithinMs } from './outage-ticket.ts';
import { monitorScope } from './results.ts';

/** Returns the milliseconds after which the site needs another review, if it does. */
export const reviewSite = async (
  deps: UseCaseDeps,
  { tenant, site: id, from }: Review,
): Promise<number | undefined> => {
  const { store } = deps;
  const now = deps.now();
  const scope = { ...monitorScope(tenant), requestId: `${outageReviewPrefix}${now}` };
  const [site, listed, known] = await Promise.all([
    store.registers.get(scope, 'sites', id),
    store.monitors.list(tenant, [id]),
    store.outages.within(tenant, [id], { from: from - reopenWithinMs, to: Infinity }),
  ]);
  if (!site || (known.length === 0 && !listed.some(({ lastFailure }) => lastFailure))) return undefined;
  const enabled = listed.filter(({ settings }) => settings.enabled);
  const since = Math.min(
    from,
    ...enabled.flatMap(({ tracker }) => (tracker?.state === 'down' ? tracker.since : [])),
  );
  // A failure is seen whole, also where it began before the results that changed.
  const range = { from: Math.min(since, ...known.map((one) => one.from)) - 86_400_000, to: now + 600_000 };
  const [monitors, maintenanceAt, contracts] = await Promise.all([
    store.monitors.withChanges(tenant, enabled, range),
    store.monitors.maintenance(tenant, [site], range),
    store.contracts.list({ ...scope, customer: site.customer }),
  ]);
  const terms = contractIn(contracts, site, { from: now, to: now + 1 })?.availability;
  const maintenance = maintenanceAt(site, terms?.weeklyWindows ?? true);
  const { outages, againInMs } = planOutages({ monitors, outages: known, maintenance, from, now });
  for (const [i, outage] of outages.entries())
    if (canonicalText(outage) !== canonicalText(known[i] ?? {})) await store.outages.put(outage);
  const context = { deps, scope, site, monitors, outages: outages.toSorted((a, b) => a.from - b.from) };
  // Opening comes first because it needs no Temporal, unlike a note.
  for (const outage of context.outages) await openOutageTicket(context, outage);
  await logOutages(store, scope, site, now);
  for (const outage of context.outages) await noteOnTicket(context, outage);
  const waits = outages.flatMap((one) =>
    one.refused && one.to === undefined ? 60_000 : (heldForMs(one, now) ?? []),
  );
  return againInMs ?? (waits.length > 0 ? Math.min(...waits) : undefined);
};
