/**
 * One upgrade of a fleet as its workflow holds it. It counts sites and never lists them: each has a record of its own, so
 * that a run is as small with 5,000 sites as with five. Instants are epoch ms, durations ms.
 */

import type { Metering, RollbackParty } from '../../../contracts/entitlement/rules.ts';
import type { Blocker, FlowEvent, GateApproval, PhaseClock } from '../../../platform/flow/rules.ts';
import type { Person } from '../../../platform/signature/rules.ts';
import type { Actor } from '../../../scope/rules.ts';
import type { RiskClass } from '../../change/rules.ts';
import type { ReleaseRef } from '../../release/rules.ts';
import type { SiteOutcome } from '../site/rules.ts';
import type { UpgradeGate, UpgradePhase } from './phases/rules.ts';
import type { UpgradeTerms, WaveTerms } from './terms/rules.ts';

export const upgradeOutcomes = ['closed', 'rolled-back', 'aborted'] as const;
export type UpgradeOutcome = (typeof upgradeOutcomes)[number];

export const upgradeStates = ['ready', 'running', 'paused', 'blocked', ...upgradeOutcomes] as const;
export type UpgradeState = (typeof upgradeStates)[number];

/** `open`: planned or under way. */
export type SiteCounts = Record<SiteOutcome, number> & { total: number; open: number };

/** `stopped`: too many sites failed. No more start until a person retries. */
export const waveStates = ['planned', 'running', 'stopped', 'soaking', 'done', 'rolled-back'] as const;
export type WaveState = (typeof waveStates)[number];

export type PostponedSite = { site: string; siteName?: string; startsAt: number };

/** At most 50 sites; a larger wave of the plan runs as several parts. */
export type WaveRun = WaveTerms & {
  sites: SiteCounts;
  state: WaveState;
  startedAt?: number;
  endedAt?: number;
  /** When the next wave may begin. */
  soakUntil?: number;
  stopReason?: string;
  /** Derived from the sites' windows. Removed if a site is retried after the wave has ended. */
  clock?: PhaseClock;
  /** When the wave's start became overdue. */
  lateStartAt?: number;
  /** Later waves do not wait for these sites. Empty once they have all begun. */
  postponed?: PostponedSite[];
};

export type UpgradeRollback = {
  /** Absent: every wave that has begun, the last one first. */
  wave?: number;
  reason: string;
  by: Pick<Actor, 'id' | 'kind'>;
  calledAt: number;
  causedBy?: RollbackParty;
  /** Without waiting for the windows of the sites. */
  now: boolean;
};

/** `stays`: the staging site is not upgraded automatically. After `ended`, its own record has the outcome. */
export const stagingStates = ['pending', 'following', 'stays', 'ended'] as const;
export type StagingState = (typeof stagingStates)[number];

export type UpgradeRecord = Metering & {
  tenant: string;
  /** Absent where sites of several customers take part. */
  customer?: string;
  /** As it was at the opening, for Temporal UI. */
  customerName?: string;
  /** `U-1001` */
  no: string;
  title: string;
  release: ReleaseRef;
  risk: RiskClass;
  planHash: string;
  planVersion: number;
  terms: UpgradeTerms;
  /** Number of its change record. */
  change?: string;
  author: Person;
  state: UpgradeState;
  phase: UpgradePhase;
  phases: (PhaseClock & { phase: UpgradePhase })[];
  waves: WaveRun[];
  sites: SiteCounts;
  approvals: GateApproval<UpgradeGate>[];
  /** Earliest start: the latest end of any customer's notice period. */
  noticeUntil?: number;
  blockers: Blocker[];
  /** Downtime measured in the rehearsal. */
  rehearsedMs?: number;
  /** Whether the staging site follows the rollout. Absent in runs that an earlier release opened. */
  staging?: StagingState;
  pausedAt?: number;
  /** The plan's start has passed, and it was not signed. */
  startMissedAt?: number;
  rollback?: UpgradeRollback;
  abort?: { at: number; by: Pick<Actor, 'id' | 'kind'>; reason: string };
  outcome?: UpgradeOutcome;
  nextDeadline?: number;
  openedAt: number;
  updatedAt: number;
  /** Sequence number of the last event. */
  seq: number;
  rev: number;
  workflow: { id: string; runId?: string };
};

export const upgradeEventKinds = [
  'opened',
  'start-missed',
  'started',
  'phase-entered',
  'phase-planned',
  'phase-warning',
  'phase-late',
  'phase-escalated',
  'paused',
  'resumed',
  'blocked',
  'retried',
  'accepted',
  'plan-edited',
  'rehearsed',
  'approval-requested',
  'approval-decided',
  'notice-given',
  'wave-late-start',
  'wave-begun',
  'wave-late',
  'wave-escalated',
  'wave-stopped',
  'wave-done',
  'rollback-called',
  'wave-rolled-back',
  'abort-called',
  'cancel-refused',
  ...upgradeOutcomes,
] as const;
export type UpgradeEventKind = (typeof upgradeEventKinds)[number];
export type UpgradeEvent = FlowEvent<UpgradeEventKind>;

export const isUpgradeOver = ({ outcome }: Pick<UpgradeRecord, 'outcome'>): boolean => outcome !== undefined;

export const noSites: SiteCounts = {
  'total': 0,
  'open': 0,
  'done': 0,
  'rolled-back': 0,
  'skipped': 0,
  'failed': 0,
};

export const addCounts = (a: SiteCounts, b: SiteCounts): SiteCounts => ({
  'total': a.total + b.total,
  'open': a.open + b.open,
  'done': a.done + b.done,
  'rolled-back': a['rolled-back'] + b['rolled-back'],
  'skipped': a.skipped + b.skipped,
  'failed': a.failed + b.failed,
});

/** Nothing begins at a site without the signatures for exactly this plan. */
export const isSigned = ({
  terms,
  approvals,
  planHash,
}: Pick<UpgradeRecord, 'terms' | 'approvals' | 'planHash'>): boolean =>
  Object.entries(terms.policies)
    .filter(([, policy]) => policy !== undefined)
    .every(([gate]) => {
      const last = approvals.filter((approval) => approval.gate === gate).at(-1);
      return last?.state === 'executing' && last.planHash === planHash && !last.replaced;
    });
