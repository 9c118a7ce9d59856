/** The upgrade workflow's interface. Services import only its types and names. */
import type { UpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import type { UpgradeOutcome, UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { WorkflowState } from './state.ts';

/** The workflow type. Its id is `upgrade/{tenant}/{no}`. */
export const upgradeWorkflow = 'upgrade';

/**
 * `record` is what intake stored when the upgrade was opened, `ready` and with its `opened` event; it waits for the update
 * `start`. `carried` is set by continue-as-new, and by a restart from the store.
 */
export type UpgradeInput = { record: UpgradeRecord; carried?: WorkflowState };

/** Each command is an update of the same name, with the Idempotency-Key as its id. It returns once stored. */
export type { UpgradeCommand };

/** Signal: write the read model again. */
export const reflushSignal = 'reflush';
/** Query for engineers and tests. */
export const recordQuery = 'record';
export type UpgradeResult = { no: string; outcome: UpgradeOutcome };
