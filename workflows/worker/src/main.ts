import { jobs } from '@perennial/features/registry/jobs';
import { ensureSchedules } from '@perennial/temporal/schedules';
import { taskQueues } from '@perennial/temporal/task-queues';
import { bundleWorkflows } from './bundle.ts';
import { runProcess } from './process.ts';
import { createWorkers } from './run.ts';

await runProcess(
  'worker',
  async (deps) => {
    // Not fatal: a task without a due time is due at once, and the others keep theirs.
    await deps.store.periodic
      .initialize()
      .catch((err: unknown) =>
        deps.logger.warn({ err }, 'failed to initialize the due times of periodic tasks'),
      );
    for (const schedule of await ensureSchedules(deps))
      deps.logger.warn(
        { schedule },
        'kept a paused or edited Schedule; delete it to let periodic-work run its tasks',
      );
    return createWorkers({ ...deps, queues: taskQueues, workflowBundle: await bundleWorkflows() });
  },
  jobs,
);
