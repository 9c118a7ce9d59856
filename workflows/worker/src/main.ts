/** The process that runs the flows, and whatever they ask for but bulk copies. */
import { runMonitoring } from '@perennial/activities/monitor/scheduler';
import { ensureSchedules } from '@perennial/temporal/schedules';
import { taskQueues } from '@perennial/temporal/task-queues';
import { bundleWorkflows } from './bundle.ts';
import { runProcess } from './process.ts';
import { createWorkers } from './run.ts';

await runProcess(
  'worker',
  async (deps) => {
    await ensureSchedules(deps);
    return createWorkers({ ...deps, queues: taskQueues, workflowBundle: await bundleWorkflows() });
  },
  runMonitoring,
);
