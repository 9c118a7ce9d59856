import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { msg } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import { stepOfRun, withoutSchemas } from './open-run.ts';
import { waitForWriters } from './wait-for-writers.ts';

/** Waits for writes that began before the freeze, and fails the cutover if they do not end. */
export const barrier =
  (deps: StepDeps): MigrationStepActivities['barrier'] =>
  (of) =>
    stepOfRun(deps, withoutSchemas(of), (run, { signal }) =>
      waitForWriters(msg('run.oldSystem'), async () => (await run.source.freezing?.writers()) ?? [], signal),
    );
