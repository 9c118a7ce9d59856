import { stagingArea } from '@perennial/connectors/database/staging/area';
import { clearStagedValues } from '@perennial/connectors/database/staging/clear';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { msg } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import { withHeartbeat } from './heartbeat.ts';
import { storedPlan } from './open-run.ts';
import { retryThroughOutage } from './retry-through-outage.ts';
import { passed } from './step-result.ts';

/** Opens neither the source nor the target: the run may have been aborted because they are gone. */
export const clearStaging =
  (deps: StepDeps): MigrationStepActivities['clearStaging'] =>
  (of) =>
    withHeartbeat(async (beats) => {
      const { staging } = await storedPlan(deps, of);
      if (staging)
        await retryThroughOutage(
          beats.signal,
          () => clearStagedValues(stagingArea(staging, (name) => deps.resolveSecret(name, of.tenant), of)),
          { away: () => beats.waits(msg('run.outage')), releaseSlot: deps.releaseSlot },
        );
      return passed();
    });
