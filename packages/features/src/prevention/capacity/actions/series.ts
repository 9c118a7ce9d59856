/** Stores capacity samples and settings, and keeps one ticket for a limit that is near. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { inBothLanguages } from '@perennial/messages/translate';
import { registeredName } from '@perennial/store/customers/register/name';
import type { UseCaseDeps } from '../../../deps.ts';
import { endSystemTicket } from '../../../desk/ticket/actions/end-system-ticket.ts';
import { openFinding } from '../../../desk/ticket/actions/finding.ts';
import { capacityMessages, resourceText } from '../messages.ts';
import { forecast } from '../rules/forecast.ts';
import { isResize } from '../rules/jumps.ts';
import { dayAt } from '../rules/samples.ts';
import {
  type CapacitySeries,
  capacityLimits,
  dateOfDay,
  type Forecast,
  formatAmount,
  isDue,
  isNearlyFull,
} from '../rules.ts';

/** Creates the series if it is new. Writes nothing if `change` changes nothing. */
export const changeSeries = async (
  { store: { capacitySeries }, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { id: site, customer, timeZone }: Site,
  resource: string,
  action: string,
  change: (old: CapacitySeries) => Partial<CapacitySeries>,
  reason?: string,
): Promise<CapacitySeries> => {
  const id = `${site}.${resource}`;
  const create = async (): Promise<CapacitySeries> => {
    const max = capacityLimits.seriesPerSite;
    if ((await capacitySeries.list(scope, { site })).items.length >= max)
      throw invalidField('', 'tooMany', msg('capacity.tooMany', { max }));
    const draft = { id, site, customer, timeZone, resource, leadDays: 30, samples: [], alarms: 0 };
    return capacitySeries.create(scope, { ...draft, openedAt: now() });
  };
  const known = (await capacitySeries.get(scope, id)) ?? (await create());
  const changed = await capacitySeries.update(scope, id, (old) => {
    const record = { ...old, customer, timeZone, ...change(old) };
    return canonicalText(record) === canonicalText(old)
      ? undefined
      : { record, action, ...(reason && { reason }) };
  });
  return changed ?? known;
};

const openAlarm = async (
  deps: UseCaseDeps,
  scope: Scope,
  series: CapacitySeries,
  found: Forecast,
): Promise<string> => {
  const { id, site, resource, samples, alarms } = series;
  const [value = '', limit = ''] = [samples.at(-1)?.value, found.limit].map((one) =>
    formatAmount(resource, one ?? 0),
  );
  const [date = '', earliest = '', latest = ''] = [found.expected, found.earliest, found.latest].map((day) =>
    day === undefined ? '…' : dateOfDay(day),
  );
  const state = found.state === 'full' ? 'full' : found.expected === undefined ? 'high' : 'near';
  const percent = Math.floor((100 * (found.peak ?? 0)) / (found.limit ?? Infinity));
  const name = await registeredName(deps.store, scope, 'sites', site);
  const words = { site: name, value, limit, date, earliest, latest, percent };
  return openFinding(deps, scope, {
    key: `capacity/${id}/${alarms + 1}`,
    site,
    run: id,
    ...(state === 'full' && { level: 'P2' }),
    texts: (locale) => {
      const t = capacityMessages(locale);
      const named = { ...words, resource: resourceText(locale, resource) };
      return {
        title: t(`alarm.${state}.title`, named),
        description: t(`alarm.${state}.text`, named),
        ...(state === 'full' && { levelReason: t('note.full') }),
      };
    },
  });
};

type Alarm = NonNullable<CapacitySeries['alarm']>;

const isOver = (
  alarm: Alarm,
  { samples, leadDays }: CapacitySeries,
  found: Forecast,
  today: number,
): boolean => {
  const { sample } = alarm;
  // A day keeps its highest value, so only a correction lowers it.
  const isCorrected = sample && samples.some(({ day, value }) => day === sample.day && value < sample.value);
  if (isCorrected && sample.value >= alarm.limit && found.state !== 'full') return true;
  if (isDue(found, today, leadDays)) return false;
  if (isCorrected) return true;
  // A series that wavers around the threshold or the lead time keeps its ticket.
  if (isNearlyFull(found, 0.02)) return false;
  const isCleaned = (found.since ?? 0) > alarm.since && found.state === 'collecting';
  const isFar =
    !isDue(found, today, 2 * leadDays) && (found.state === 'growing' || today - alarm.day > leadDays);
  return isCleaned || isFar || isResize(alarm.limit, found.limit ?? 0);
};

const nextAlarm = async (
  deps: UseCaseDeps,
  scope: Scope,
  series: CapacitySeries,
): Promise<Alarm | undefined> => {
  const { alarm, leadDays, samples, timeZone } = series;
  const found = forecast(samples, series.limit);
  const today = dayAt(timeZone, deps.now());
  const due = isDue(found, today, leadDays);
  if (alarm) {
    if (!isOver(alarm, series, found, today)) return alarm;
    const reason = inBothLanguages(capacityMessages, ' / ', (t) =>
      t(due ? 'alarm.corrected' : 'alarm.ended'),
    );
    await endSystemTicket(deps, scope, alarm.ticket, { id: `capacity-ended/${alarm.ticket}`, reason });
  }
  if (!due) return undefined;
  const { since = 0, limit = 0 } = found;
  const ticket = await openAlarm(deps, scope, series, found);
  return { ticket, day: today, since, limit, sample: samples.at(-1) };
};

/** A refusal, such as a missing contract, is logged, and the hourly job tries again. */
export const followForecast = async (deps: UseCaseDeps, series: CapacitySeries): Promise<CapacitySeries> => {
  const { tenant, id } = series;
  const scope: Scope = { tenant, actor: systemActor, requestId: 'capacity' };
  try {
    const alarm = await nextAlarm(deps, scope, series);
    if (alarm === series.alarm) return series;
    const changed = await deps.store.capacitySeries.update(scope, id, (old) =>
      old.alarms === series.alarms && old.alarm?.ticket === series.alarm?.ticket
        ? {
            record: { ...old, alarm, alarms: old.alarms + (alarm ? 1 : 0) },
            action: alarm ? 'alarmed' : 'cleared',
          }
        : undefined,
    );
    return changed ?? series;
  } catch (err) {
    if (!(err instanceof DomainError)) throw err;
    deps.logger.warn({ err, series: id }, 'failed to open or end the capacity ticket; will retry');
    return series;
  }
};
