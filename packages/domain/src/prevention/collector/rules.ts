/** Collectors are probes that gather evidence at a site for its tickets. Instants are epoch ms. */
import type { Text } from '@perennial/messages/plain';

export const collectorKinds = ['blocking', 'slow', 'log', 'disk', 'version'] as const;
export type CollectorKind = (typeof collectorKinds)[number];

/** The databases besides the connection's own, as patterns. */
export type DatabaseScope = {
  databases: string[];
  /** These could match another customer's, so a match also needs a grant on that database. */
  ifGranted: string[];
  excluded: string[];
};

export type CollectorProbe = { how: 'collector' } & (
  | ({ kind: 'blocking' | 'slow' } & DatabaseScope)
  | { kind: 'log'; path: string }
  | { kind: 'disk'; paths: string[] }
  | { kind: 'version'; script: string }
);

export const anomalyKinds = ['blocking', 'waiting', 'idle', 'slow', 'errors', 'disk', 'version'] as const;

/** The id that PostgreSQL and MySQL give the holder of a prepared (XA) transaction whose session has ended. */
export const noSession = 0;

/** Something that differs from normal. */
export type Anomaly = {
  kind: (typeof anomalyKinds)[number];
  since?: number | undefined;
  /** Of sessions, statements or log entries; for a disk, the percentage in use. */
  count?: number | undefined;
  /** The blocking session, and when its transaction began if it now runs no statement. */
  session?: number | undefined;
  idleTransactionAt?: number | undefined;
  /** Raw output: an account, a table, a statement or a log line. */
  detail?: string | undefined;
};

/** Why a collector saw nothing, or not everything. */
export const collectorGaps = [
  'unsigned',
  'agentOffline',
  'agentOutdated',
  'agentRefused',
  'timeout',
  'failed',
  'privilege',
  'holderHidden',
  'tooMany',
  'noFile',
  'longLine',
] as const;
export type CollectorGap = (typeof collectorGaps)[number];

export type Collected = { anomalies: Anomaly[]; gap?: CollectorGap | undefined; output?: string | undefined };

export type CollectorResult = Collected & { id: string; kind: CollectorKind; error?: Text | undefined };

/** One execution of a site's collectors. */
export type CollectorRun = {
  tenant: string;
  customer: string;
  site: string;
  /** `{site}.{number}` */
  id: string;
  number: number;
  at: number;
  tickets: string[];
  /** In the order of their arrival, without raw output. */
  results: CollectorResult[];
  endedAt?: number;
};

export const collectorLimits = {
  timeoutMs: 10_000,
  /** Includes the way to an agent and back. */
  runMs: 20_000,
  logBytes: 65_536,
  outputLength: 32_000,
  detailLength: 500,
  anomalies: 5,
  sessions: 5_000,
  slowMs: 5_000,
  idleMs: 60_000,
  recentErrorsMs: 3_600_000,
  diskPercent: 90,
  outputDays: 30,
} as const;

export const collectsAutomatically = ({ level }: { level: string }): boolean =>
  level === 'P1' || level === 'P2';
