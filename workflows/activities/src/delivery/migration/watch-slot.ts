/** A replication slot makes the source keep its WAL, also while the run is loading, paused or blocked. */
import { limitSlot } from '@perennial/connectors/database/delta/source/slot-setup';
import { runName } from '@perennial/connectors/database/ledger/run-name';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { openNamed } from '@perennial/connectors/database/resolve-connection';
import type { RunRef, StepResult } from '@perennial/definitions/delivery/migration/activities';
import { ApplicationFailure } from '@temporalio/activity';
import type { StepDeps } from './deps.ts';
import { withHeartbeat } from './heartbeat.ts';
import { slotName } from './open-changes.ts';
import { loadName } from './open-run.ts';
import { passed } from './step-result.ts';

const defaultLimitMb = 4_096;

/**
 * Drops the slot at the plan's limit. The next round of changes notices that, creates another and repairs every table. It
 * needs no connection to the target, whose outage may be the reason why the slot grows.
 */
export const watchSlot =
  (deps: StepDeps) =>
  ({ tenant, no, planHash }: RunRef): Promise<StepResult> =>
    withHeartbeat(async () => {
      const plan = await deps.planOf(tenant, planHash);
      if (plan === undefined)
        throw ApplicationFailure.nonRetryable(
          `the plan ${planHash} of ${no} is not in the store`,
          'notFound',
        );
      const limitBytes = (plan.capture?.maxRetainedWalMb ?? defaultLimitMb) * 2 ** 20;
      const client = await openNamed(
        plan.source.connection,
        (name) => deps.resolveSecret(name, tenant),
        (connectionString) => openSession({ connectionString, name: `perennial ${no}` }),
      );
      try {
        const slot = slotName(runName({ tenant, no, load: loadName }));
        const { retainedBytes, lost } = await limitSlot(client, slot, limitBytes);
        return passed({ counts: { retainedBytes, limitBytes, lost: Number(lost) } });
      } finally {
        await client.end();
      }
    });
