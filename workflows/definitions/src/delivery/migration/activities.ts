/**
 * Activities of the migration workflows. All are idempotent and exchange only IDs, hashes and counts. A
 * verdict is `passed` only if everything was measured.
 */

import type {
  Finding,
  Gate,
  Limits,
  MigrationEvent,
  MigrationRecord,
  RowCounts,
} from '@perennial/domain/delivery/migration/run/rules';
import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Part } from '@perennial/domain/platform/flow/parts/rules';
import type { Person } from '@perennial/domain/platform/signature/rules';

export type RunRef = { tenant: string; no: string; planHash: string };
/** `load`: `load`, or `rehearsal-1` on the copy made for it. */
export type LoadRef = RunRef & { load: string };
export type TableRef = LoadRef & { table: string };
export type BatchRef = LoadRef & { tables: string[] };
/** `fence`: the attempt of the cut-over. Once `unfreeze` or `unflip` was called for it, its other steps do nothing. */
export type CutoverRef = RunRef & { fence: number; deadlineAt?: number | undefined };
/** `late`: the rollback window has closed, so writes are recorded but not replicated back. */
export type ReverseRef = CutoverRef & { late: boolean };

/** At most 50 findings; more are counted in the last one's evidence. */
export type StepResult = {
  verdict: Verdict;
  findings: Finding[];
  /** `small`: it is copied and verified in a batch with others. */
  tables?: { name: string; wave: number; rows: number; small?: true }[];
  counts?: Record<string, number>;
  /** Updated row counts of the tables that changes have affected. */
  accounts?: (RowCounts & { name: string })[];
  /** Tables of a batch that have to be handled alone. */
  alone?: string[];
  /** Of `applyReverse`: every table whose writes do not reach the old system now. The step passes all the same. */
  stalled?: Finding[];
  /** The freeze reached its limit before the switch, so users may have written again. Earlier releases never set it. */
  freezeExpired?: true;
};

export type LaneResult = RowCounts & {
  /** No chunk is left for any lane. */
  done: boolean;
  chunks: number;
};

/** On the queue `perennial-copy`; all but `copyLane` may take hours and heartbeat. */
export type CopyActivities = {
  /** Fixes the table's upper key bound. Returns the ledger's counts and the useful number of `lanes`. */
  planTable(of: TableRef & { attempt: number }): Promise<RowCounts & { done: boolean; lanes?: number }>;
  /** Copies up to `chunks` chunks. Returns the ledger's totals for the whole table. */
  copyLane(of: TableRef & { lane: number; chunks: number; attempt: number }): Promise<LaneResult>;
};

export type MigrationStepActivities = {
  /**
   * Checks connections, privileges, encoding, disk and that the target is empty. Returns the tables in waves.
   */
  probe(of: RunRef): Promise<StepResult>;
  /** Types, nulls, ranges, duplicates, encoding faults, orphans. */
  profile(of: RunRef): Promise<StepResult>;
  /** An empty copy of the target to rehearse on. A copy from before a reload is replaced. */
  prepareRehearsal(of: LoadRef & { reloads?: number | undefined }): Promise<StepResult>;
  /** Drops the rehearsal's scratch schema and keeps its measurements. */
  endRehearsal(of: LoadRef): Promise<StepResult>;
  /** Sets manual limits for this load. Without any, the plan's limits apply. */
  setPace(of: LoadRef & Limits): Promise<StepResult>;
  /** Copies small tables in order, for some seconds. `accounts`: those that are complete. */
  copyTables(of: BatchRef): Promise<StepResult>;
  /** `accounts`: the tables that have passed. One that has not is left to `verifyTable`. */
  verifyTables(of: BatchRef): Promise<StepResult>;
  /** The smoke checks, and for a rehearsal the quarantine thresholds. */
  checkLoad(of: LoadRef): Promise<StepResult>;
  /** Findings name the table. */
  verifyTable(of: TableRef): Promise<StepResult>;
  /** Findings name no table. `frozen`: inside the freeze. */
  verifyInvariants(of: LoadRef & { frozen?: true }): Promise<StepResult>;
  /** Starts change capture. Must precede the load's first read. */
  startDelta(of: RunRef): Promise<StepResult>;
  /** `counts`: `applied`, `lagMs`, `caughtUp` (0 or 1). */
  applyDelta(of: RunRef): Promise<StepResult>;
  /** Compares source and target in full; never runs beside `applyDelta`. `counts.applied` and `accounts` as there. */
  compareAll(of: RunRef): Promise<StepResult>;
  /** Called while capture runs if `startDelta` returned `counts.slot` 1. `counts`: `retainedBytes`, `limitBytes`, `lost` (0 or 1). */
  watchSlot(of: RunRef): Promise<StepResult>;
  stopDelta(of: RunRef): Promise<StepResult>;
  freeze(of: CutoverRef): Promise<StepResult>;
  /** Waits for the transactions that were in progress when the freeze began. */
  barrier(of: CutoverRef): Promise<StepResult>;
  /** Everything up to the barrier. `counts` as `applyDelta`. */
  lastDelta(of: CutoverRef): Promise<StepResult>;
  /** Verifies the rows written since each table's last full verification, or else the whole table. */
  verifyTouched(of: CutoverRef): Promise<StepResult>;
  setSequences(of: CutoverRef): Promise<StepResult>;
  flip(of: CutoverRef): Promise<StepResult>;
  smoke(of: CutoverRef): Promise<StepResult>;
  startReverse(of: CutoverRef): Promise<StepResult>;
  /** `rollbackFence` is set in a rollback, and absent when a cutover is undone. */
  unflip(of: CutoverRef & { rollbackFence?: number | undefined }): Promise<StepResult>;
  unfreeze(of: CutoverRef): Promise<StepResult>;
  /**
   * One round of reverse replication. `counts` as for `applyDelta`, plus row totals by outcome: `carried`,
   * `held`, `listed`.
   */
  applyReverse(of: ReverseRef): Promise<StepResult>;
  /** Runs the last round and cleans up the old system. Later writes are only recorded. */
  closeReverse(of: CutoverRef): Promise<StepResult>;
  stopReverse(of: ReverseRef): Promise<StepResult>;
  /** Reports, by table, the writes that a rollback would lose. */
  checkReverse(of: ReverseRef): Promise<StepResult>;
  /** `fence`: of the rollback. Once `unfreezeTarget` was called for it, it does nothing. */
  freezeTarget(of: CutoverRef): Promise<StepResult>;
  unfreezeTarget(of: CutoverRef): Promise<StepResult>;
  /** Compares both systems while they are frozen. Includes what `checkReverse` finds in the migrated tables. */
  verifyReverse(of: ReverseRef): Promise<StepResult>;
  /** Replicates user writes back after an undone switchover. `counts` as for `applyReverse`. */
  returnWrites(of: CutoverRef & { interrupted?: true | undefined }): Promise<StepResult>;
  /**
   * After a restart from the store. With `rollbackFence`, stops that rollback and returns `counts.switchedBack` (0 or 1).
   * Without it, fails if this run has switched users to the new system.
   */
  findLiveSystem(of: RunRef & { rollbackFence?: number | undefined }): Promise<StepResult>;
  /** Writes the verified rows from staging into a MySQL target, and reads them back. Before a cutover, it can be repeated. */
  deliver(of: RunRef): Promise<StepResult>;
  /** Measures what the customer is about to sign. Its findings can be accepted as risks. */
  reconcile(of: RunRef): Promise<StepResult>;
  /** Fails if a source file was changed, added or removed since the run began. */
  checkFiles(of: RunRef): Promise<StepResult>;
  /** After the sign-off, fails for each table whose loaded rows have changed. Its findings can be accepted as risks. */
  checkTarget(of: RunRef): Promise<StepResult>;
  /** Removes the run's staged values. The last step, however the run ends. */
  clearStaging(of: RunRef): Promise<StepResult>;
  /** After an abort, restores the target to its state before the load. */
  discardLoad(of: RunRef): Promise<StepResult>;
};

/** Runs on the steps' task queue, because it queries the databases. */
export type MigrationReportActivities = {
  /** Stores a finished run's report once and records its hash in the audit trail. */
  sealReport(of: RunRef): Promise<{ hash: string }>;
};

export type GateToApprove = RunRef & {
  gate: Gate;
  attempt: number;
  approval: string;
  policy: string;
  planVersion: number;
  customer: string;
  title: string;
  author: Person;
  openedAt: number;
  /** Of the last rehearsal at the gate `load` (absent without one), later of the load. */
  rows?: RowCounts;
  loadOnly?: true;
};

export type RiskToCheck = RunRef & { table?: string; finding: string; evidence: string; approval: string };

export type MigrationProjection = { record: MigrationRecord; events: MigrationEvent[] };

export type MigrationRecordActivities = {
  /** With seq 0, state pending and a record `{type: 'migration-plan', id: no, version, hash: planHash}`. */
  draftGateApproval(of: GateToApprove): Promise<ApprovalRecord>;
  /** Whether approval or signature is valid and bound to exactly this finding of this table of this run. */
  checkRisk(of: RiskToCheck): Promise<{ by: string } | { refused: string }>;
  /**
   * Writes the record, events and notifications in one transaction. Idempotent. `parts`: data too large for
   * one payload. Returns `unknown`, writing nothing, if the store lacks their base revision.
   */
  projectMigration(projection: MigrationProjection, ...parts: Part[]): Promise<'written' | 'unknown'>;
};

export type MigrationActivities = MigrationStepActivities &
  MigrationRecordActivities &
  MigrationReportActivities;
