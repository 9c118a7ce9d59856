/** Each runs one group of periodic tasks, for an operator or for a Schedule that was kept from an earlier release. */
import { proxyActivities } from '@temporalio/workflow';
import type { ScheduledActivities } from './contract.ts';
import { activityOptions } from './options.ts';

/** Few attempts: the next scheduled run tries again, and a failed run is easy to see in Temporal UI. */
const run = (activity: keyof ScheduledActivities, summary: string): Promise<void> =>
  proxyActivities<ScheduledActivities>({ ...activityOptions(summary), retry: { maximumAttempts: 3 } })[
    activity
  ]();

export const driftCheck = (): Promise<void> => run('checkDrift', 'Open and end version drift tickets');

export const digests = (): Promise<void> => run('queueDigests', 'Queue daily digests');

export const shippedHolidays = (): Promise<void> => run('addShippedHolidays', 'Add holidays to calendars');

export async function reminders(): Promise<void> {
  const all = [
    run('remindOfAssessments', 'Changes that need an assessment'),
    run('remindOfRegulations', 'Regulation deadlines'),
    run('remindOfImprovements', 'Overdue records'),
    run('warnOfHolidayData', 'Calendars whose holiday data ends'),
  ];
  // A failure fails the workflow only after the others have finished.
  await Promise.allSettled(all);
  await Promise.all(all);
}
