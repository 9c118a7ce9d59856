import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { unresolvedStates } from '@perennial/domain/desk/ticket/rules';
import type { Monitor, MonitorRef, Sample } from '@perennial/domain/prevention/availability/rules';
import type { StoreContext } from '@perennial/store/core/context';
import type { KnownContracts } from '@perennial/store/desk/ticket/known-contracts';
import { monitorOf, partsFrom, type RollUp } from '@perennial/store/prevention/availability/row';
import { siteHistory } from '@perennial/store/prevention/availability/site-history';
import type { Incident } from '../rules/incidents.ts';
import { countedSpans, type History } from '../rules/intervals.ts';
import { monitorKey } from '../rules/schedule.ts';
import { noteAvailability, settledSpans } from './credits.ts';
import { falseAlarmStore } from './false-alarms.ts';
import { siteMaintenance } from './maintenance.ts';
import { recordResults } from './record.ts';
import { monitorRuns } from './runs.ts';
import { hourOf, unpackSamples } from './samples.ts';
import { monitorSettings } from './settings.ts';
import { unpackChange } from './states.ts';

/** Reads take site ids, which the caller gets from the sites register within its scope. */
export const monitorRepository = (context: StoreContext, contractOf: KnownContracts) => {
  const { rows } = context;
  const { falseAlarms, addFalseAlarm } = falseAlarmStore(context);
  /** Adds to each monitor its false alarms, and its state changes from the last one before the range at least. */
  const withChanges = async <M extends MonitorRef>(
    tenant: string,
    monitors: readonly M[],
    { from, to }: Span,
  ) => {
    const distinct = (key: 'site' | 'id') => ({ $in: [...new Set(monitors.map((one) => one[key]))] });
    const chunks = await rows.monitorStates
      .find(
        { tenant, site: distinct('site'), to: { $gte: from }, from: { $lt: to }, monitor: distinct('id') },
        { batchSize: 5_000 },
      )
      .toArray();
    chunks.sort((a, b) => (a._id < b._id ? -1 : 1));
    const byMonitor = Map.groupBy(chunks, ({ site, monitor }) => `${site}/${monitor}`);
    const alarms = await falseAlarms(tenant, distinct('site').$in);
    return monitors.map((one) => ({
      ...one,
      falseAlarms: alarms.get(one.site)?.filter(({ monitor }) => monitor === one.id) ?? [],
      changes: (byMonitor.get(`${one.site}/${one.id}`) ?? []).flatMap(({ changes }) =>
        changes.map(unpackChange),
      ),
    }));
  };
  return {
    ...monitorSettings(context),
    ...monitorRuns(context),
    ...siteMaintenance(context),
    ...siteHistory(context),
    settledSpans: settledSpans(context),
    record: recordResults(context),
    noteAvailability: noteAvailability(context, contractOf),
    withChanges,
    addFalseAlarm,
    /** Every monitor that the site has had. */
    async histories(tenant: string, site: string, range: Span) {
      const found = await rows.monitors.find({ tenant, site }).toArray();
      const all = found.map((row) => ({
        ...monitorOf(row),
        isRunning: row.settings.enabled && !row.removed,
      }));
      return withChanges(tenant, all, range);
    },
    tenants: (): Promise<string[]> => rows.monitoredSites.distinct('tenant'),
    incidents: (tenant: string, sites: readonly string[]): Promise<Incident[]> =>
      rows.tickets
        .find({
          tenant,
          'state': { $in: [...unresolvedStates] },
          'level': 'P1',
          'record.type': 'incident',
          'record.channel': { $ne: 'alert' },
          'record.site': { $in: sites },
        })
        .project<Incident>({
          _id: 0,
          ticket: '$record.no',
          site: '$record.site',
          from: '$record.openedAt',
          impact: '$record.impact',
          customer: '$record.customer',
          isSiteUnknown: { $eq: ['$record.sources.site', 'unknown'] },
          workaroundAt: '$record.milestones.workaroundAt',
        })
        .toArray(),
    async list(tenant: string, sites: readonly string[]): Promise<Monitor[]> {
      const filter = { tenant, site: { $in: sites }, removed: { $exists: false } };
      return (await rows.monitors.find(filter).sort({ _id: 1 }).toArray()).map(monitorOf);
    },
    /** The monitors that counted towards availability in the range, removed ones too. */
    async counted(tenant: string, sites: readonly string[], range: Span): Promise<(History & MonitorRef)[]> {
      const found = await rows.monitors
        .find({ tenant, 'site': { $in: sites }, 'counted.from': { $lt: range.to } }, { batchSize: 5_000 })
        .project<Pick<Monitor, keyof MonitorRef | 'counted' | 'tracker'>>({
          _id: 0,
          tenant: 1,
          site: 1,
          id: 1,
          counted: 1,
          tracker: 1,
        })
        .toArray();
      return withChanges(
        tenant,
        found.filter((one) => countedSpans(one, range).length > 0),
        range,
      );
    },
    async samples(monitor: MonitorRef, { from, to }: Span): Promise<Sample[]> {
      const hours = await rows.monitorResults
        .find(partsFrom(monitorKey(monitor), hourOf(from), to))
        .sort({ _id: 1 })
        .toArray();
      return hours.flatMap(unpackSamples).filter(({ at }) => at >= from && at < to);
    },
    /** Of the UTC days that overlap the range. */
    rollUps: (monitor: MonitorRef, { from, to }: Span): Promise<RollUp[]> =>
      rows.monitorRollUps
        .find(partsFrom(monitorKey(monitor), from - 86_399_999, to))
        .sort({ _id: 1 })
        .toArray(),
  };
};

export type MonitorRepository = ReturnType<typeof monitorRepository>;
