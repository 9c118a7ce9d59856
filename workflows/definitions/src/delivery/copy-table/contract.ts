/** One table of a load, copied by a few lanes at a time. Its id is `copy-table/{tenant}/{no}/{load}/{table}`. */
import type { RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import type { TableRef } from '../migration/activities.ts';

/** The workflow type. */
export const copyTableWorkflow = 'copy-table';

export type CopyTableInput = TableRef & {
  lanes: number;
  /** As the parent's. */
  heartbeatMs?: number;
  attempt: number;
  /** Receives progress and the outcome through the `progress` signal. */
  parent: { workflowId: string };
  paused?: boolean;
  /** Set by continue-as-new only. */
  carried?: { counts: RowCounts; toldAt: number };
};

/** Signals from the parent. While paused, running lane activities finish and no new ones start. */
export const pauseSignal = 'pause';
export const resumeSignal = 'resume';
