/** The Schedules of periodic work. In Temporal UI an operator can pause, trigger or change each one. */
import type { ScheduledTask } from '@perennial/domain/background/rules';
import { Client, type ClientOptions, type IntervalSpec, ScheduleAlreadyRunning } from '@temporalio/client';
import { taskQueues } from './task-queues.ts';

type Spec = IntervalSpec & {
  summary: string;
  /** Default: the Schedule's id. */
  workflowType?: string;
  /** Also runs when a worker starts, because a new release or a restore may have brought work. */
  atStart?: true;
};

const schedules: Record<ScheduledTask | 'quarterly-reports', Spec> = {
  'drift-check': { every: '1m', summary: 'Compare installed versions with the version plans' },
  'protection': {
    every: '1m',
    offset: '30s',
    summary: 'Check backups, security reviews and patch deadlines',
  },
  'contract-years': {
    every: '1m',
    offset: '15s',
    atStart: true,
    summary: 'Open contract years, and look for their evidence',
  },
  'problems': {
    every: '1m',
    offset: '45s',
    summary: 'Propose problems, and check whether incidents have stopped',
  },
  'digests': { every: '1m', summary: 'Queue the daily digests that are due' },
  'reminders': { every: '5m', atStart: true, summary: 'Queue the reminders that are due' },
  'shipped-holidays': {
    every: '15m',
    atStart: true,
    summary: "Add this release's public holidays to calendars",
  },
  'health-check-plans': { every: '1m', summary: 'Schedule health checks, and escalate the missed ones' },
  'capacity': { every: '1h', offset: '20m', summary: 'Collect each day’s capacity samples' },
  // Hourly, because a quarter ends at a different instant in each time zone.
  'quarterly-reports': {
    every: '1h',
    offset: '5m',
    workflowType: 'due-quarterly-reports',
    summary: 'Start the quarterly reports that are due',
  },
};

/** Creates the missing Schedules. Existing ones stay as an operator has left them, also if paused. */
export const ensureSchedules = async (
  { connection, namespace }: Required<Pick<ClientOptions, 'connection' | 'namespace'>>,
  taskQueue: string = taskQueues.flow,
): Promise<void> => {
  // Unencrypted: a Schedule holds only the text above, and outlives keys that a restore may lose.
  const client = new Client({ connection, namespace });
  for (const [scheduleId, spec] of Object.entries(schedules)) {
    const { summary, workflowType = scheduleId, atStart = false, ...interval } = spec;
    try {
      await client.schedule.create({
        scheduleId,
        spec: { intervals: [interval] },
        policies: { overlap: 'SKIP', catchupWindow: interval.every },
        state: { triggerImmediately: atStart },
        action: {
          type: 'startWorkflow',
          workflowType,
          workflowId: workflowType,
          taskQueue,
          staticSummary: summary,
          // A run that is stuck would make the Schedule skip all later ones.
          workflowExecutionTimeout: '2h',
        },
      });
    } catch (e) {
      if (!(e instanceof ScheduleAlreadyRunning)) throw e;
      if (!atStart) continue;
      const handle = client.schedule.getHandle(scheduleId);
      if (!(await handle.describe()).state.paused) await handle.trigger('SKIP');
    }
  }
};
