/** The worker for bulk copies. It has a process of its own, which loads none of the other activities. */

import { unlessHeld } from '@perennial/activities/customers/recovery/restore-hold';
import { unlessStale } from '@perennial/activities/customers/recovery/stale-runs';
import { copyActivities, migrationSteps } from '@perennial/activities/delivery/migration/create';
import { Worker } from '@temporalio/worker';
import { openCopySlots } from './copy-slots.ts';
import { baseOf, stepDepsOf, type WorkerDeps } from './options.ts';

/** Each copy holds connections of two databases, and two cores carry no more lanes. */
const copiesAtOnce = 4;

export const createCopyWorker = (deps: WorkerDeps, taskQueue: string): Promise<Worker> => {
  const { supplier, aside, releaseSlot } = openCopySlots(copiesAtOnce);
  const steps = { ...stepDepsOf(deps), aside, releaseSlot };
  const none = { type: 'fixed-size', numSlots: 1 } as const;
  return Worker.create({
    ...baseOf(deps),
    taskQueue,
    activities: unlessHeld(
      deps.store,
      'migration',
      unlessStale(deps.store, { ...copyActivities(steps), ...migrationSteps(steps) }),
    ),
    tuner: {
      activityTaskSlotSupplier: supplier,
      workflowTaskSlotSupplier: none,
      localActivityTaskSlotSupplier: none,
      nexusTaskSlotSupplier: none,
    },
  });
};
