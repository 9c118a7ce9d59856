/** Keeps the steps of a restored migration or upgrade away from the site until a person has confirmed its state. */
import {
  type HeldRun,
  heldFailure,
  heldMessage,
  type RestoreHoldActivities,
} from '@perennial/domain/platform/flow/restore-hold/rules';
import type { RestoreHolds } from '@perennial/store/platform/flow/restore-hold';
import { parseWorkflowId } from '@perennial/temporal/ids';
import { ApplicationFailure } from '@temporalio/activity';
import { origin } from '../../origin.ts';

type Holds = Record<`${HeldRun['kind']}s`, Pick<RestoreHolds, 'restoreHold'>>;
type Activities = Record<string, (...args: never[]) => Promise<unknown>>;

const failIfHeld = async (holds: Holds, run: HeldRun, nonRetryable: boolean): Promise<void> => {
  if (await holds[`${run.kind}s`].restoreHold(run.tenant, run.no))
    throw ApplicationFailure.create({
      message: heldMessage(run).message,
      type: heldFailure,
      nonRetryable,
      details: [run],
    });
};

export const restoreHoldActivities = (holds: Holds): RestoreHoldActivities => ({
  awaitRestoreConfirmation: (run) => failIfHeld(holds, run, false),
});

/**
 * The same activities, each of which first checks the hold of its run. Steps have few attempts, so their workflow does the
 * waiting; copies are retried without limit and simply wait in their retries.
 */
export const unlessHeld = (holds: Holds, kind: HeldRun['kind'], activities: Activities): Activities =>
  Object.fromEntries(
    Object.entries(activities).map(([name, activity]) => [
      name,
      async (...args: never[]) => {
        const caller = parseWorkflowId(origin().workflowId);
        if (caller)
          await failIfHeld(
            holds,
            { kind, tenant: caller.tenant, no: caller.no },
            caller.kind !== 'copy-table',
          );
        return activity(...args);
      },
    ]),
  );
