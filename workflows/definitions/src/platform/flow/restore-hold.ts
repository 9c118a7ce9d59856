import {
  type HeldRun,
  heldFailure,
  type RestoreHoldActivities,
} from '@perennial/domain/platform/flow/restore-hold/rules';
import { ActivityFailure, ApplicationFailure, proxyActivities } from '@temporalio/workflow';

/** The run that is held after a restore, if that is why a step failed. */
export const heldRunOf = (e: unknown): HeldRun | undefined =>
  e instanceof ActivityFailure && e.cause instanceof ApplicationFailure && e.cause.type === heldFailure
    ? (e.cause.details?.[0] as HeldRun)
    : undefined;

/** Retries of an activity add nothing to the history, however long the wait is. */
export const { awaitRestoreConfirmation } = proxyActivities<RestoreHoldActivities>({
  startToCloseTimeout: '10s',
  retry: { initialInterval: '1s', maximumInterval: '5s' },
  summary: 'restored: waiting for a person to confirm the state of the site',
});
