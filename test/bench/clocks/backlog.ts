/** The tasks that wait in Temporal for a worker. */
import { setTimeout as wait } from 'node:timers/promises';
import { taskQueues } from '@perennial/temporal/task-queues';
import type { Say } from '../part.ts';
import type { Desk } from './world.ts';

/** Workflow tasks and activity tasks, in the server's enum. */
const kindsOfTask = [1, 2] as const;
/** The server's count of waiting tasks is approximate, so it must stay at zero for this many seconds. */
const quietLooks = 10;

export const tasksWaiting = async ({ client }: Desk): Promise<number> => {
  const counts = await Promise.all(
    kindsOfTask.map(async (taskQueueType) => {
      const { stats } = await client.workflowService.describeTaskQueue({
        namespace: client.options.namespace,
        taskQueue: { name: taskQueues.flow },
        taskQueueType,
        reportStats: true,
      });
      return Number(stats?.approximateBacklogCount ?? 0);
    }),
  );
  return counts.reduce((sum, n) => sum + n, 0);
};

/** Tickets are accepted faster than their first tasks are done, and that backlog would distort a measurement. */
export const untilWorkedOff = async (world: Desk, say: Say): Promise<void> => {
  const began = Date.now();
  let most = 0;
  for (let quiet = 0; quiet < quietLooks; await wait(1_000)) {
    const waiting = await tasksWaiting(world);
    most = Math.max(most, waiting);
    quiet = waiting === 0 ? quiet + 1 : 0;
  }
  say(`clocks: ${most} tasks were waiting, worked off ${((Date.now() - began) / 1_000).toFixed(0)} s later`);
};
