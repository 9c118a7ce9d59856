import type { PeriodicActivities } from '@perennial/definitions/platform/periodic/contract';
import {
  isDue,
  maxAttempts,
  nextDueAt,
  type PeriodicTask,
  type PeriodicTaskName,
  periodicTasks,
} from '@perennial/domain/platform/periodic/rules';
import type { UseCaseDeps } from '@perennial/features/deps';
import { leaseMs } from '@perennial/store/platform/periodic/repository';
import { describeSchedule } from '@perennial/temporal/schedules';
import { Context } from '@temporalio/activity';

/** Each runs inside an activity, and must heartbeat. */
export type PeriodicHandlers = Record<PeriodicTaskName, () => Promise<void>>;

export const periodicActivities = (
  { store: { periodic }, now, logger }: Pick<UseCaseDeps, 'store' | 'now' | 'logger'>,
  handlers: PeriodicHandlers,
): PeriodicActivities => {
  const dueTasks = async (at: number): Promise<PeriodicTask[]> => {
    const dueTimes = await periodic.dueTimes();
    return periodicTasks.filter((task) => isDue(task, dueTimes.get(task.name), Math.max(at, now())));
  };

  const runIfDue = async (name: PeriodicTaskName, at: number): Promise<void> => {
    const task = (await dueTasks(at)).find((one) => one.name === name);
    if (!task) return;
    const { client, info, cancelled, cancellationSignal } = Context.current();
    const reschedule = async (outcome: 'done' | 'failed'): Promise<void> => {
      await periodic.setFailing(name, outcome === 'failed');
      await periodic.setDue(name, nextDueAt(task, Math.max(at, now())));
    };
    try {
      // A Schedule with the group's name is the operator's choice, and decides when the group runs.
      const isOverridden = (await describeSchedule(client, task.group)) !== undefined;
      // A timeout cancels the activity. The race then frees the lease and the worker's slot of a task that hangs.
      if (!isOverridden) await Promise.race([handlers[name](), cancelled]);
    } catch (err) {
      logger.warn({ err, task: name }, 'the periodic task failed; will retry');
      if (info.attempt >= maxAttempts) await reschedule('failed');
      // A task that has used up its time limit gets no further attempt.
      else if (cancellationSignal.aborted) await periodic.setFailing(name, true);
      throw err;
    }
    await reschedule('done');
  };

  return {
    duePeriodicTasks: async (at) => (await dueTasks(at)).map(({ name }) => name),
    async runPeriodicTask(name, at) {
      if (!(await periodic.acquire(name))) return;
      const renewal = setInterval(() => {
        periodic
          .renew(name)
          .catch((err: unknown) =>
            logger.warn({ err, task: name }, "failed to renew the periodic task's lease"),
          );
      }, leaseMs / 3);
      try {
        await runIfDue(name, at);
      } finally {
        clearInterval(renewal);
        await periodic.release(name);
      }
    },
  };
};
