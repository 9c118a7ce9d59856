/** The Schedules of periodic work. In Temporal UI an operator can pause, trigger or change each one. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { periodicGroups, periodicWorkflow, type Timing } from '@perennial/domain/platform/periodic/rules';
import {
  Client,
  type ClientOptions,
  ScheduleAlreadyRunning,
  type ScheduleDescription,
  ScheduleNotFoundError,
} from '@temporalio/client';
import { taskQueues } from './task-queues.ts';

type Spec = Timing & {
  workflowType: string;
  summary: string;
  overlap: 'SKIP' | 'ALLOW_ALL';
  timeoutMs: number;
};

export const schedules: Record<string, Spec> = {
  [periodicWorkflow]: {
    everyMs: 60_000,
    atStart: true,
    workflowType: periodicWorkflow,
    summary: 'Run the periodic tasks that are due',
    // A slow task keeps its run open, and must not delay the next run.
    overlap: 'ALLOW_ALL',
    // Just above a task's timeout. It also limits the runs that accumulate while no worker is up.
    timeoutMs: 32 * 60_000,
  },
  // Not a periodic task, because it starts child workflows. Hourly, because each time zone ends a quarter at its own instant.
  'quarterly-reports': {
    everyMs: hourMs,
    offsetMs: 5 * 60_000,
    workflowType: 'due-quarterly-reports',
    summary: 'Start the quarterly reports that are due',
    overlap: 'SKIP',
    // A run that is stuck would make the Schedule skip all later ones.
    timeoutMs: 2 * hourMs,
  },
};

const ignoreNotFound = (error: unknown): undefined => {
  if (!(error instanceof ScheduleNotFoundError)) throw error;
};

/** Returns undefined if there is no such Schedule. */
export const describeSchedule = (client: Client, id: string): Promise<ScheduleDescription | undefined> =>
  client.schedule.getHandle(id).describe().catch(ignoreNotFound);

/** Whether a group's Schedule is still as an earlier release created it. */
const isUnchanged = (
  { scheduleId, spec, policies, state, action }: ScheduleDescription,
  { everyMs, offsetMs = 0 }: Timing,
  taskQueue: string,
): boolean => {
  const [interval, ...more] = spec.intervals ?? [];
  const additions = [
    more.length,
    spec.calendars?.length,
    spec.skip?.length,
    spec.jitter,
    spec.startAt,
    spec.endAt,
  ];
  return (
    !state.paused &&
    state.remainingActions === undefined &&
    interval?.every === everyMs &&
    (interval.offset ?? 0) === offsetMs &&
    !additions.some(Boolean) &&
    policies.overlap === 'SKIP' &&
    policies.catchupWindow === everyMs &&
    !policies.pauseOnFailure &&
    action.workflowType === scheduleId &&
    action.taskQueue === taskQueue &&
    action.workflowExecutionTimeout === 2 * hourMs
  );
};

/** Returns the ids of the Schedules that are kept. */
const retireGroupSchedules = async (client: Client, taskQueue: string): Promise<string[]> => {
  const kept: string[] = [];
  for (const [id, timing] of Object.entries(periodicGroups)) {
    const found = await describeSchedule(client, id);
    if (!found) continue;
    const handle = client.schedule.getHandle(id);
    if (isUnchanged(found, timing, taskQueue)) {
      // Another worker may be starting at the same time.
      await handle.delete().catch(ignoreNotFound);
      continue;
    }
    kept.push(id);
    if (timing.atStart && !found.state.paused) await handle.trigger('SKIP');
  }
  return kept;
};

/**
 * Creates the missing Schedules, and deletes those of earlier releases. One that an operator has paused or edited stays
 * as it is. Returns the groups of periodic tasks that therefore still have their own Schedule.
 */
export const ensureSchedules = async (
  { connection, namespace }: Required<Pick<ClientOptions, 'connection' | 'namespace'>>,
  taskQueue: string = taskQueues.flow,
): Promise<string[]> => {
  // Unencrypted: a Schedule holds only the text above, and outlives keys that a restore may lose.
  const client = new Client({ connection, namespace });
  const kept = await retireGroupSchedules(client, taskQueue);
  for (const [scheduleId, spec] of Object.entries(schedules)) {
    const { everyMs, offsetMs = 0, atStart = false, workflowType, overlap } = spec;
    try {
      await client.schedule.create({
        scheduleId,
        spec: { intervals: [{ every: everyMs, offset: offsetMs }] },
        policies: { overlap, catchupWindow: everyMs },
        state: { triggerImmediately: atStart },
        action: {
          type: 'startWorkflow',
          workflowType,
          workflowId: workflowType,
          taskQueue,
          staticSummary: spec.summary,
          workflowExecutionTimeout: spec.timeoutMs,
        },
      });
    } catch (e) {
      if (!(e instanceof ScheduleAlreadyRunning)) throw e;
      if (!atStart) continue;
      const handle = client.schedule.getHandle(scheduleId);
      if (!(await handle.describe()).state.paused) await handle.trigger(overlap);
    }
  }
  return kept;
};
