import type { MonitorRef, MonitorSettings } from '@perennial/domain/prevention/availability/rules';

type Timed = Pick<MonitorSettings, 'probe' | 'everyMs'>;

/** The time between two results. A heartbeat's age is checked once a minute, however rare the job. */
export const intervalOf = ({ probe, everyMs }: Timed): number =>
  probe.how === 'heartbeat' ? Math.min(everyMs, 60_000) : everyMs;

export const timeoutOf = ({ probe }: Timed): number => (probe.how === 'heartbeat' ? 0 : probe.timeoutMs);

export const monitorKey = ({ tenant, site, id }: MonitorRef): string => `${tenant}/${site}/${id}`;

/** FNV-1a. */
const hashOf = (text: string): number =>
  [...text].reduce((hash, char) => Math.imul(hash ^ char.charCodeAt(0), 16_777_619) >>> 0, 2_166_136_261);

/** The first run after `after`. Each monitor has a fixed offset in its interval, which spreads the load. */
export const nextRun = (monitor: MonitorRef & { settings: Timed }, after: number): number => {
  const interval = intervalOf(monitor.settings);
  return after + interval - ((after - (hashOf(monitorKey(monitor)) % interval)) % interval);
};
