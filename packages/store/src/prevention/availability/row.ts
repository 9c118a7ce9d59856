import type {
  AgreedWindows,
  Downtime,
  FalseAlarm,
  Monitor,
  MonitorTemplate,
  Outage,
  SiteUse,
  Tracker,
} from '@perennial/domain/prevention/availability/rules';
import type { mongo } from 'mongoose';

/** `{tenant}/{site}/{id}`. A removed monitor stays, because past availability rests on it. */
export type MonitorRow = Monitor & {
  _id: string;
  rev: number;
  removed?: true;
  /** Its next run, or the end of a worker's lease. Absent while it is disabled. */
  dueAt?: number;
  /** Empty or absent unless a worker holds it. */
  lease?: string;
  tokenHash?: string;
};

/** `{monitor}/{hour}`. `before`: the tracker before this hour's first result, from which late results are replayed. */
export type ResultsRow = {
  _id: string;
  tenant: string;
  hour: number;
  samples: string;
  before: Tracker;
  expiresAt: Date;
};

/** One UTC day of a monitor. Times and values are of the results that are not unknown. */
export type RollUp = {
  day: number;
  results: number;
  failures: number;
  timed: number;
  totalMs: number;
  maxMs?: number;
  values: number;
  totalValue: number;
  maxValue?: number;
};

/** `{monitor}/{chunk}`: consecutive state changes, each as `at * 4 + verdict`. `to` is where the next chunk begins. */
export type StatesRow = {
  _id: string;
  tenant: string;
  site: string;
  monitor: string;
  from: number;
  to: number;
  changes: number[];
};

/** `{tenant}/{site}`. `review` is set while changed states may need a ticket or a note. */
export type MonitoredSiteRow = {
  _id: string;
  tenant: string;
  site: string;
  /** Both are absent until the site's settings are first changed. */
  windows?: AgreedWindows[];
  uses?: SiteUse[];
  /** The recent downtime that the audit log has. */
  logged?: Downtime[];
  falseAlarms?: FalseAlarm[];
  review?: { from: number; dueAt: number; rev: number; leasedUntil?: number };
};

export type MonitorRows = {
  monitors: MonitorRow;
  monitorTemplates: { _id: string; tenant: string; rev: number; template: MonitorTemplate };
  monitorResults: ResultsRow;
  monitorRollUps: RollUp & { _id: string; tenant: string; expiresAt: Date };
  monitorStates: StatesRow;
  monitoredSites: MonitoredSiteRow;
  /** `isFalse`: all of its failures were false alarms. */
  outages: { _id: string; tenant: string; outage: Outage; isFalse?: true };
};

export const monitorCollections = (
  db: mongo.Db,
): { [N in keyof MonitorRows]: mongo.Collection<MonitorRows[N]> } => ({
  monitors: db.collection('monitors'),
  monitorTemplates: db.collection('monitorTemplates'),
  monitorResults: db.collection('monitorResults'),
  monitorRollUps: db.collection('monitorRollUps'),
  monitorStates: db.collection('monitorStates'),
  monitoredSites: db.collection('monitoredSites'),
  outages: db.collection('outages'),
});

export const monitorOf = ({
  _id,
  rev: _,
  removed: _r,
  dueAt: _d,
  lease: _l,
  tokenHash: _t,
  ...monitor
}: MonitorRow): Monitor => monitor;

/** The id of a row that belongs to a monitor. Such ids sort by their number. */
export const partKey = (monitor: string, n: number): string =>
  `${monitor}/${String(Math.max(n, 0)).padStart(15, '0')}`;

export const partsFrom = (monitor: string, from: number, to = 10 ** 15 - 1) => ({
  _id: { $gte: partKey(monitor, from), $lt: partKey(monitor, to) },
});
