/** State and reducer events of a wave. All JSON-serialisable. */

import type { WaveTerms } from '@perennial/domain/delivery/upgrade/run/terms/rules';
import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import type { FlushEvent } from '../../platform/flow/flush.ts';
import type { SiteOrder, SiteStatus, SiteStatusReport } from '../site-upgrade/contract.ts';
import type { WaveOrder, WaveStatusReport } from './contract.ts';

export type Member = Pick<
  SiteStatusReport,
  'siteName' | 'blocked' | 'offline' | 'task' | 'postponedTo' | 'kept'
> & {
  site: string;
  /** `planned`: its workflow has not been started for this wave. */
  status: 'planned' | SiteStatus;
  /** Sequence number of its slot request. */
  asked?: number;
  /** Retried by a person, so it may run while the wave is stopped. */
  isRetried?: true;
  reason?: string;
};

/** A pending order. An abort, rollback or report starts the site's workflow if necessary. */
export type PendingOrder = { id: number; site: string; order: SiteOrder };

export type WorkflowState = {
  /** A wave has no read model. Flushing signals `told` to the upgrade instead. */
  record: { seq: number; rev: number; updatedAt: number; nextDeadline?: number; told: WaveStatusReport };
  events: FlowEvent<never>[];
  flushedSeq: number;
  reflush: boolean;
  terms: WaveTerms;
  members: Member[];
  sending: PendingOrder[];
  /** Sequence for orders and slot requests. */
  count: number;
  /** Sites that may fail before it stops; grows when a person lets it go on. */
  allowed: number;
  paused: boolean;
  calledOff: boolean;
  /** Set while the rollback runs. */
  rollback?: Extract<WaveOrder, { name: 'rollback' }>;
  /** The whole wave was rolled back. A site retried afterwards keeps the new version. */
  isBack?: true;
  kept?: WaveStatusReport['kept'];
  closed: boolean;
  /** It was restarted from the store, and counts as stopped until a person decides. */
  isInterrupted?: true;
  /** The last rollback order. An upgrade that was reset sends its earlier ones again. */
  lastRollback?: number;
  /** There are changes not yet reported to the upgrade. */
  unshown: boolean;
  shownAt: number;
};

export type ReducerEvent =
  | { type: 'site'; report: SiteStatusReport }
  | { type: 'started'; site: string; status: SiteStatus }
  /** The site's workflow has ended and returned `outcome`. */
  | { type: 'ended'; site: string; outcome?: SiteStatus; reason?: string }
  | { type: 'sent'; id: number }
  | { type: 'order'; order: WaveOrder }
  | { type: 'deadline' }
  | FlushEvent;

export type WaveInput = {
  tenant: string;
  upgrade: string;
  wave: WaveTerms;
  sites: string[];
  /** Receives the `wave` signal. */
  parent: { workflowId: string };
  /** Set by continue-as-new, and by a restart from the store. */
  carried?: WorkflowState;
};
