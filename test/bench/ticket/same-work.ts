/** Guards the comparison: the baseline's work is fixed, so that it does not shrink when a ticket's does. */
import type { Client } from '@temporalio/client';

export type Work = { updates: number; activities: number; timers: number };

export const workOf = async (client: Client, workflowId: string): Promise<Work> => {
  const { events } = await client.workflow.getHandle(workflowId).fetchHistory();
  const all = events ?? [];
  return {
    updates: all.filter((e) => e.workflowExecutionUpdateAcceptedEventAttributes).length,
    activities: all.filter((e) => e.activityTaskScheduledEventAttributes).length,
    timers: all.filter((e) => e.timerStartedEventAttributes).length,
  };
};

/** What a ticket took in release 0.1.0. */
export const baselineWork: Work = { updates: 7, activities: 7, timers: 2 };

const describeWork = ({ updates, activities, timers }: Work): string =>
  `${updates} updates, ${activities} activities, ${timers} timers`;

/** @throws if the baseline's work has changed, or the ticket got another number of commands. */
export const assertSameWork = (ours: Work, bare: Work): string => {
  const both = `a ticket takes ${describeWork(ours)}; the bare workflow ${describeWork(bare)}`;
  if (describeWork(bare) !== describeWork(baselineWork) || ours.updates !== bare.updates)
    throw new Error(`The ratio would mean nothing: ${both}`);
  return both;
};
