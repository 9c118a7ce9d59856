/** Declares a monitor's failure false. Its time becomes unknown, never up, and the customer reads the reason. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import { invalidField, notFound } from '@perennial/domain/errors';
import { type FalseAlarm, monitorLimits } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { timeText } from '@perennial/messages/format/time';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import { giveSystemCommand } from '../../../desk/ticket/actions/end-system-ticket.ts';
import { localeOfSite } from '../../../desk/ticket/actions/finding.ts';
import { outageMessages } from '../messages.ts';
import { downtimeOf, without } from '../rules/intervals.ts';

/** `at` is an instant of the failure. Default: the latest one. */
export const declareFalseAlarm = async (
  deps: UseCaseDeps,
  scope: Scope,
  site: Site,
  { monitor: id, at, reason }: { monitor: string; at?: number | undefined; reason: string },
): Promise<FalseAlarm & { name: string }> => {
  const [{ store }, { tenant }, now] = [deps, scope, deps.now()];
  const always = { from: 0, to: now };
  const histories = await store.monitors.histories(tenant, site.id, always);
  const monitor = histories.find((one) => one.id === id);
  if (!monitor) throw notFound(msg('monitor.notFound', { site: site.id, id }));
  const failure = downtimeOf(monitor, always, now).findLast(
    ({ from, to }) => at === undefined || (from <= at && at < to),
  );
  // Older downtime can no longer be corrected in the audit log.
  if (!failure || failure.to <= now - monitorLimits.resultsKeptMs)
    throw invalidField('/at', 'noFailure', msg('monitor.noFailure', { id }));
  const isLast = failure.to === now;
  if (isLast && monitor.isRunning) throw invalidField('', 'failing', msg('monitor.stillFailing', { id }));
  // A stopped monitor keeps its last state for one more interval.
  const [from, to] = [failure.from, isLast ? Math.max(now, monitor.tracker?.silentFrom ?? 0) : failure.to];
  const alarm = { monitor: id, from, to, reason, declaredAt: now };

  const outages = await store.outages.within(tenant, [site.id], always);
  const concerned = outages.filter(
    (one) => one.monitors.includes(id) && one.from < to && from < (one.to ?? now),
  );
  const wholly = concerned.filter((outage) =>
    histories
      .filter((one) => outage.monitors.includes(one.id))
      .every((one) => {
        const down = downtimeOf(one, { from: outage.from, to: outage.to ?? now }, now);
        return without(down, one === monitor ? [alarm] : []).length === 0;
      }),
  );
  const { name } = monitor.settings;
  const locale = await localeOfSite(deps, scope, site.id);
  const time = (instant: number): string => timeText(instant, site.timeZone, locale);
  const text = outageMessages(locale)('falseAlarm', {
    monitor: name,
    from: time(from),
    to: time(to),
    reason,
  });
  // The tickets come first: a repeated request would not find a failure that is stored as false.
  for (const no of new Set(concerned.flatMap(({ ticket }) => ticket ?? []))) {
    const found = await store.tickets.get(scope, no);
    if (found?.archived !== false) continue;
    const [{ record }, key] = [found, `false-alarm/${id}/${from}`];
    const isReal = outages.some((one) => one.ticket === no && !wholly.includes(one));
    if (isUnresolved(record) && !isReal)
      await giveSystemCommand(deps, scope, record, key, 'cancel', { reason: text });
    else await giveSystemCommand(deps, scope, record, key, 'updates', { text, visibility: 'public' });
  }
  await store.monitors.addFalseAlarm(scope, site, alarm, wholly);
  return { ...alarm, name };
};
