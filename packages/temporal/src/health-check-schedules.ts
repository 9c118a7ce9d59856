/** One Schedule for each contract that has a health-check plan. */
import {
  Client,
  type ClientOptions,
  ScheduleAlreadyRunning,
  ScheduleNotFoundError,
  type ScheduleSpec,
} from '@temporalio/client';

/** `id` is the contract's. */
type Timetable = {
  tenant: string;
  id: string;
  every: 'week' | 'month' | 'quarter';
  day: number;
  hour: number;
  timeZone: string;
};

const prefix = 'health-check/';

const specOf = ({ every, day, hour, timeZone }: Timetable): ScheduleSpec => {
  const days = { week: `* * ${day % 7}`, month: `${day} * *`, quarter: `${day} 1,4,7,10 *` };
  return { cronExpressions: [`0 ${hour} ${days[every]}`], timezone: timeZone };
};

/** Makes the Schedules match the enabled plans of all tenants. One that an operator has paused stays paused. */
export const syncHealthCheckSchedules = async (
  { connection, namespace }: Required<Pick<ClientOptions, 'connection' | 'namespace'>>,
  plans: readonly Timetable[],
  taskQueue: string,
): Promise<void> => {
  // Unencrypted, like the other Schedules: it holds only ids.
  const { schedule } = new Client({ connection, namespace });
  const notes = new Map<string, string | undefined>();
  for await (const { scheduleId, state } of schedule.list())
    if (scheduleId.startsWith(prefix)) notes.set(scheduleId, state.note);
  for (const plan of plans) {
    const { tenant, id } = plan;
    const [scheduleId, spec] = [`${prefix}${tenant}/${id}`, specOf(plan)];
    const note = `${spec.cronExpressions} ${spec.timezone}`;
    const isCurrent = notes.get(scheduleId) === note;
    notes.delete(scheduleId);
    if (isCurrent) continue;
    try {
      await schedule.create({
        scheduleId,
        spec,
        state: { note },
        policies: { overlap: 'SKIP', catchupWindow: '5d' },
        action: {
          type: 'startWorkflow',
          workflowType: 'due-health-check',
          taskQueue,
          args: [{ tenant, id }],
          workflowId: `due-health-check/${tenant}/${id}`,
          workflowExecutionTimeout: '5d',
        },
      });
    } catch (e) {
      if (!(e instanceof ScheduleAlreadyRunning)) throw e;
      await schedule.getHandle(scheduleId).update((old) => ({ ...old, spec, state: { ...old.state, note } }));
    }
  }
  for (const scheduleId of notes.keys())
    await schedule
      .getHandle(scheduleId)
      .delete()
      .catch((e: unknown) => {
        // The list lags behind deletions.
        if (!(e instanceof ScheduleNotFoundError)) throw e;
      });
};
