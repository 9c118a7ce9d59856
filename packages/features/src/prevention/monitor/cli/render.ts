import { locale, t } from '@perennial/cli-kit/language';
import { formatDuration, formatTime, joined, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table, wideTable } from '@perennial/cli-kit/output/table';
import type {
  Availability,
  Monitor,
  MonitorHistory,
  SavedMonitor,
  SiteAvailability,
  SiteStatus,
  StateInterval,
} from '@perennial/client/client';
import { availabilityText } from '@perennial/compose/coverage';

const stateText = (state: StateInterval['state']): string => t('monitor.state', { state });
const percentText = (percent: number | undefined): string => (percent === undefined ? '' : `${percent} %`);

const rowOf = ({ site, id, settings, state, since, flapping, ticket }: Monitor) => ({
  site,
  id,
  name: settings.name,
  kind: settings.probe.how,
  state: settings.enabled
    ? joined(', ', stateText(state), flapping && t('monitor.flapping'))
    : t('monitor.disabled'),
  from: formatTime(since),
  ticket,
});

export const monitorsTable = (monitors: Monitor[]): string => table(monitors.map(rowOf));

export const monitorSheet = (monitor: Monitor): string =>
  facts({
    ...rowOf(monitor),
    level: monitor.settings.level,
    dependencies: monitor.settings.dependsOn?.join(', '),
    lastSeen: formatTime(monitor.last?.at),
    value: monitor.last?.value,
    evidence: monitor.last?.evidence,
    error: monitor.ticketRefused,
  });

export const savedTable = (saved: (SavedMonitor & { site?: string })[]): string =>
  wideTable(
    saved.map(({ site, id, change, trial, heartbeatUrl, needsSignature }) => ({
      site,
      id,
      result: t('monitor.change', { change }),
      state: trial && stateText(trial.verdict),
      note: heartbeatUrl
        ? t('monitor.heartbeatUrl', { url: heartbeatUrl })
        : needsSignature
          ? t('monitor.needsSignature')
          : trial?.evidence,
    })),
  );

const figuresOf = ({
  percent,
  coverage,
  downMs,
  maintenanceMs,
  unknownMs,
}: MonitorHistory | Availability) => ({
  availability: availabilityText({ percent, coverage }, locale()),
  downtime: formatDuration(downMs),
  maintenanceWindow: formatDuration(maintenanceMs),
  unknownTime: formatDuration(unknownMs),
});

const targetOf = ({ target, met }: Availability): string =>
  joined(' ', percentText(target), met !== undefined && t(met ? 'monitor.met' : 'monitor.missed'));

export const availabilityTable = (sites: Availability[]): string =>
  table(sites.map((one) => ({ site: one.site, ...figuresOf(one), target: targetOf(one) })));

export const intervalsSheet = (found: MonitorHistory | SiteAvailability): string =>
  paragraphs(
    facts({ ...figuresOf(found), target: 'site' in found && targetOf(found) }),
    found.intervals.length > 0 &&
      table(
        found.intervals.map(({ from, to, state }) => ({
          state: stateText(state),
          from: formatTime(from),
          to: formatTime(to),
          elapsed: formatDuration(Date.parse(to) - Date.parse(from)),
        })),
      ),
    'falseAlarms' in found &&
      found.falseAlarms.length > 0 &&
      table(
        found.falseAlarms.map(({ name, from, to, reason }) => ({
          name,
          from: formatTime(from),
          to: formatTime(to),
          reason,
        })),
      ),
  );

export const statusTable = (sites: SiteStatus[]): string =>
  table(
    sites.map(({ site, name, state, percent, coverage, outages, incidents = [] }) => ({
      site,
      name,
      state: stateText(state),
      availability: availabilityText({ percent, coverage }, locale()),
      ticket: [...outages, ...incidents].flatMap(({ ticket }) => ticket ?? []).join(', '),
    })),
  );
