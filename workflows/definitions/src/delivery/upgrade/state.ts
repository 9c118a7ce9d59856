/** State and reducer events of an upgrade. All JSON-serialisable. */

import type { UpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import type { UpgradeEvent, UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { WaveTerms } from '@perennial/domain/delivery/upgrade/run/terms/rules';
import type { Coded } from '@perennial/messages/plain';
import type { MissingSigners, Outcome } from '../../platform/approval/contract.ts';
import type { ApprovalOpened, SignalSent } from '../../platform/flow/approvals.ts';
import type { FlushEvent } from '../../platform/flow/flush.ts';
import type { OutgoingSignal } from '../../platform/flow/gates.ts';
import type { PhasePlanned } from '../../platform/flow/plan-phase.ts';
import type { Signers } from '../../platform/flow/run-tasks.ts';
import type { Answered } from '../../platform/flow/work-tracker.ts';
import type {
  BlockedSite,
  OfflineSite,
  SiteStatusReport,
  SiteTask,
  SlotReport,
} from '../site-upgrade/contract.ts';
import type { WaveOrder, WaveStatusReport } from '../wave/contract.ts';
import type { UpgradeAnswer, UpgradeStepActivities } from './activities.ts';

export type StepName = keyof UpgradeStepActivities;
export type StepAnswer = UpgradeAnswer & {
  waves?: (WaveTerms & { sites: number })[];
  rehearsedMs?: number;
  until?: number;
  rolloutMs?: number;
  follows?: boolean;
};

/** A pending order to a wave or to the rehearsal site (wave 0). */
export type PendingOrder = { id: number; wave: number; order: WaveOrder };

export type WorkflowState = {
  record: UpgradeRecord;
  /** Events the store has not confirmed yet, ascending by seq. */
  events: UpgradeEvent[];
  flushedSeq: number;
  reflush: boolean;
  commandIds: string[];
  /** Steps of the phase that are done. */
  done: StepName[];
  /** Findings accepted as risks. */
  accepted: string[];
  /** Incremented per phase and retry. Part of every work key, so that stale results are ignored. */
  epoch: number;
  rehearsal: 'none' | 'running' | 'ended';
  /** Set from the start of a scratch rehearsal until its copy is removed. */
  scratchCopy?: true;
  /** Number of the wave that is being rolled back. */
  turning?: number;
  /** Identifies the last rollback order, so that a report about an earlier one is ignored. */
  rollbackOrder?: number;
  /** By wave; 0 is the rehearsal. */
  blockedSites?: Record<number, BlockedSite[]>;
  offlineSites?: Record<number, OfflineSite[]>;
  siteTasks?: Record<number, SiteTask[]>;
  /** By wave: the names of the sites that stopped it. */
  stoppedBy?: Record<number, string[]>;
  /** The rollout's clock excludes the time until this start of a postponed site. */
  postponedTo?: number;
  /** By site: postponements from before its wave began. */
  slots?: Record<string, SlotReport>;
  /** Set while a history is replayed in which later waves did not wait for a pilot. */
  isUngated?: true;
  signers?: Signers;
  asking: string[];
  tell: OutgoingSignal[];
  sending: PendingOrder[];
  /** Counts orders. */
  count: number;
};

export type ReducerEvent =
  | { type: 'command'; command: UpgradeCommand }
  | Answered<StepAnswer>
  | { type: 'wave'; report: WaveStatusReport }
  /** The wave's estimated end. */
  | { type: 'wave-timed'; wave: number; endsAt: number }
  | { type: 'site'; report: SiteStatusReport }
  | { type: 'slot'; slot: SlotReport }
  /** A child workflow ended without reporting. */
  | ({ type: 'lost'; wave: number } & Coded<'reason'>)
  | { type: 'sent'; id: number }
  | { type: 'approval'; outcome: Outcome }
  | { type: 'signers'; missing: MissingSigners }
  | ApprovalOpened
  | SignalSent
  | { type: 'cancelled' }
  | { type: 'deadline' }
  | PhasePlanned
  | FlushEvent;
