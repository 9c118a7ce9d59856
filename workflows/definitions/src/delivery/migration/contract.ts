/** Public interface of the migration workflow. */
import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { MigrationRecord, Outcome, RunState } from '@perennial/domain/delivery/migration/run/rules';
import type { WorkflowState } from './state.ts';

export { nextCommands, reloadRefusal } from './next.ts';

/** The workflow type. Its id is `migration/{tenant}/{no}`. */
export const migrationWorkflow = 'migration';

/**
 * `record` is what intake stored when the run was opened, `ready` and with its `opened` event; the run waits for the
 * update `start`. `carried` is set by continue-as-new, and by a restart from the store.
 */
export type MigrationInput = {
  record: MigrationRecord;
  /** Heartbeat timeout of steps and lanes. Defaults to 45,000; at least 5,000. */
  heartbeatMs?: number;
  carried?: WorkflowState;
};
export const defaultHeartbeatMs = 45_000;

/**
 * Each command is an update of the same name, with the Idempotency-Key as its ID. It returns once persisted.
 */
export type CommandResult = { seq: number; rev: number; state: RunState };
export type { MigrationCommand };

/** Signal: write the read model again. */
export const reflushSignal = 'reflush';
/** Signal of a `copy-table` workflow to its parent: how far it is, and how it ended. */
export const progressSignal = 'progress';
/** Query for engineers and tests. */
export const recordQuery = 'record';
/** The workflow's result. */
export type MigrationResult = { no: string; outcome: Outcome };
