/** Monitors, their results and their states. Instants are epoch ms, durations ms, and spans are half-open. */
import type { Per } from '../../contracts/entitlement/rules.ts';
import type { MaintenanceWindows, Span } from '../../delivery/freeze/rules.ts';
import type { Level } from '../../desk/ticket/rules.ts';
import type { Probe } from '../probe/rules.ts';

/** Stored by index: append only. */
export const verdicts = ['up', 'degraded', 'down', 'unknown'] as const;
export type Verdict = (typeof verdicts)[number];

export const monitorStates = [...verdicts, 'maintenance'] as const;
export type MonitorState = (typeof monitorStates)[number];

export const interfaceMeasures = ['last-success', 'backlog', 'error-share', 'count-gap'] as const;

export type Threshold = {
  above?: number | undefined;
  below?: number | undefined;
  slowerThanMs?: number | undefined;
};

/** A job is expected every `everyMs`, and is late after `graceMs` more. */
export type Heartbeat = { how: 'heartbeat'; graceMs: number };

export type MonitorSettings = {
  name: string;
  probe: Probe | Heartbeat;
  everyMs: number;
  degraded?: Threshold | undefined;
  down?: Threshold | undefined;
  /** Consecutive results that confirm a failure, and a recovery. */
  failAfter: number;
  recoverAfter: number;
  /** Monitors of the same site. */
  dependsOn: string[];
  /** Whether the site counts as down while this monitor is. */
  availability: boolean;
  /** Of the ticket that an outage opens. */
  level: Level | 'none';
  module?: string | undefined;
  interface?:
    | { id: string; measure: (typeof interfaceMeasures)[number]; calendar?: string | undefined }
    | undefined;
  enabled: boolean;
};

export type MonitorTemplate = {
  id: string;
  name: string;
  product: string;
  monitors: (MonitorSettings & { id: string })[];
};

export type Sample = { at: number; verdict: Verdict; tookMs: number; value?: number | undefined };
export type MonitorResult = Sample & { evidence: string; path?: string };

/** Consecutive results of one kind. */
export type Streak = { since: number; n: number };

/** All that the next result needs to know of the earlier ones. */
export type Tracker = {
  state: Verdict;
  since: number;
  lastAt: number;
  /** Without a result by `staleAt`, the state is unknown from `silentFrom`. */
  staleAt: number;
  silentFrom: number;
  streaks: Partial<Record<'up' | 'down' | 'notUp' | 'notDown', Streak>>;
  /** One bit for each recent result, set for a failure. */
  recent: number;
  flapping: boolean;
  /** How many state changes there have been. */
  changes: number;
};

export type StateChange = { at: number; state: Verdict };
export type StateInterval = Span & { state: MonitorState };

export type Beat = { at: number; ok: boolean; value?: number | undefined; message?: string | undefined };

export type MonitorRef = { tenant: string; site: string; id: string };

export type Monitor = MonitorRef & {
  settings: MonitorSettings;
  template?: string;
  /** When its settings were last changed. */
  savedAt: number;
  /** When it counted towards the site's availability. */
  counted: { from: number; to?: number }[];
  tracker?: Tracker;
  last?: MonitorResult;
  lastFailure?: MonitorResult;
  beat?: Beat;
  /** Where its page ended in the first result after its probe was saved. */
  usualPath?: string;
};

/** A site's windows as they were agreed from `since` on, so that a later edit does not rewrite the past. */
export type AgreedWindows = MaintenanceWindows & { since: number };

/** Whose site it was from `since` on, and whether it was in production. */
export type SiteUse = { since: number; customer: string; staging: boolean };

/** `to` is null while the site is still down. */
export type Downtime = { from: number; to: number | null };

/** Monitors of one site that failed for one cause. */
export type Outage = {
  tenant: string;
  site: string;
  /** `{monitor}/{from}` of the failure that opened it. */
  id: string;
  /** The failed monitor that the others depend on, as far as that is known. */
  cause: string;
  monitors: string[];
  /** Set if the cause watches this interface. */
  interface?: string;
  level: Level;
  from: number;
  to?: number;
  /** It had ended before its results arrived. */
  late?: true;
  ticket?: string;
  /** Why no ticket could be opened. */
  refused?: string;
  /** How many outages of its ticket came before it, each within an hour of the next. */
  repeats?: number;
  /** What its ticket says already. `held`: the recovery is noted internally, and not announced yet. */
  noted?: { monitors: number; level: Level; assigned?: true; held?: true; ended?: true };
};

/** A failure of one monitor that a lead has declared false. Its time is unknown. */
export type FalseAlarm = Span & { monitor: string; reason: string; declaredAt: number };

export type AvailabilityTerms = {
  /** Percent, with up to three decimals. */
  target: number;
  per: Per;
  /** False: weekly windows count as maintenance only while an upgrade runs in them. */
  weeklyWindows?: boolean | undefined;
};

/** The name by which a credit clause refers to a missed availability target. */
export const availabilityClock = 'availability';

const dayMs = 86_400_000;

export const monitorLimits = {
  perSite: 200,
  timeoutMs: 120_000,
  resultsKeptMs: 14 * dayMs,
  rollUpsKeptMs: 400 * dayMs,
  /** Results from an agent whose clock is further ahead are dropped. */
  aheadMs: 300_000,
  rangeMs: 400 * dayMs,
} as const;
