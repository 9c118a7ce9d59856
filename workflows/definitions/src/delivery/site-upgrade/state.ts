/** State and reducer events of a site upgrade. All JSON-serialisable. */

import type { Loss } from '@perennial/domain/delivery/upgrade/loss/rules';
import type { SiteCommand } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { Renewal } from '@perennial/domain/delivery/upgrade/site/renewal/rules';
import type { SiteCheckpoint, SiteEvent, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { SiteTerms } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import type { Coded } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';
import type { ApprovalOpened, SignalSent } from '../../platform/flow/approvals.ts';
import type { FlushEvent } from '../../platform/flow/flush.ts';
import type { Gated } from '../../platform/flow/gates.ts';
import type { Answered } from '../../platform/flow/work-tracker.ts';
import type { Measurement, SiteAnswer, WindowResult } from './activities.ts';
import type { SiteOrder, StallReport } from './contract.ts';

/** The running action. `bound`: whether its deadline `endsBy` comes from its timeout or from the window. */
export type Current = {
  key: string;
  name: string;
  since: number;
  endsBy: number;
  bound: 'step' | 'window';
};

export type OfflineAlert = Extract<SiteEvent['kind'], 'downtime-overdue' | 'unreachable-offline'>;

export type WorkflowState = SiteCheckpoint & {
  record: SiteUpgrade;
  terms: SiteTerms;
  /** Events the store has not confirmed yet, ascending by seq. */
  events: SiteEvent[];
  flushedSeq: number;
  reflush: boolean;
  commandIds: string[];
  /** The wave has started this site. */
  called: boolean;
  /** Each step is stored before it starts. Unset in runs that an earlier release began. */
  isResumable?: true;
  /** A counter in every work key, so that stale results are ignored. */
  epoch: number;
  current?: Current;
  /** The pending window lookup and the length it needs. */
  asking?: { key: string; needMs: number };
  /** No window fits the whole upgrade, so actions before the drain may use an earlier one. */
  partly: boolean;
  /** The site was parked and must repeat its pre-flight in the next window. */
  resumes: boolean;
  /** The window is in the future. It is looked up again on opening, since windows and freezes may change. */
  ahead: boolean;
  /** When the future window was found. Used to poll for an earlier one. */
  askedAt?: number;
  /** When its open window was found: freezes may have been entered since. */
  foundAt?: number;
  /** Holds a concurrency slot. With `asks`, the slot must be requested for each window. */
  turn: boolean;
  asks: boolean;
  pausedAt?: number;
  /** Start of a wait (pause, window or slot), which does not count as stage time. */
  idleSince?: number;
  /** The soak's end and next health check. Without `nextAt`, the check is due now. */
  watch?: { until: number; nextAt?: number };
  /** For a site that had ended before this run: the newer plan that a retry uses, or the refusal. */
  renewal?: Renewal;
  /** The turn-back point that people were last notified of. */
  passedTurnBack?: number;
  /** For each alert that was sent, the start of the downtime that it was about. */
  offlineAlerts?: Partial<Record<OfflineAlert, number>>;
  /** Number of window overruns. */
  overran: number;
  /** Approvals to open, and signals to send to them. */
  gate?: Pick<Gated<string>, 'asking' | 'tell'>;
  /** A person has chosen to repeat the steps of a failed site without a rollback. */
  mayRunAgain?: boolean;
  /** Its last rollback was withdrawn. */
  kept?: true;
  /** The attempt in which other writers were last held. */
  heldInAttempt?: number;
  /** The running release of the writer hold, and the person who asked for it. */
  release?: { key: string; by?: string };
};

export type ReducerEvent =
  | { type: 'command'; command: SiteCommand }
  | { type: 'order'; order: SiteOrder }
  | { type: 'answered'; key: string; answer: SiteAnswer & Partial<Measurement> }
  | ({ type: 'held-up' } & StallReport)
  | { type: 'window'; key: string; answer: WindowResult }
  | ({ type: 'failed'; key: string } & Coded<'reason'>)
  | { type: 'counted'; result: Answered<{ loss: Loss }> }
  | { type: 'released'; result: Answered<SiteAnswer> }
  | { type: 'approval'; outcome: Outcome }
  | ApprovalOpened
  | SignalSent
  | { type: 'deadline' }
  | FlushEvent;

/**
 * The workflow loads the record itself. An ended site changes only on an order or command, so callers may start the
 * workflow just to send one.
 */
export type SiteUpgradeInput = {
  tenant: string;
  upgrade: string;
  site: string;
  /** Receives the `site` signal: the wave or, for a rehearsal, the upgrade. */
  parent: { workflowId: string };
  /**
   * The site needs no concurrency slot, and its parent counts it as working from the start. Otherwise it requests a
   * slot when its window opens and waits for `go`.
   */
  isFree: boolean;
  order?: SiteOrder;
  /** Set by continue-as-new only. */
  carried?: WorkflowState;
};
