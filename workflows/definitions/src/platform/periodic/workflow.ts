import { maxAttempts, passMs } from '@perennial/domain/platform/periodic/rules';
import { ApplicationFailure, isCancellation, proxyActivities, sleep } from '@temporalio/workflow';
import { activityOptions } from '../background/options.ts';
import type { PeriodicActivities } from './contract.ts';

const activities = (summary: string): PeriodicActivities =>
  proxyActivities<PeriodicActivities>({
    ...activityOptions(summary),
    scheduleToCloseTimeout: '30m',
    retry: { maximumAttempts: maxAttempts },
  });

/**
 * Starts the tasks that come due within one minute. No task waits for another, and the Schedule lets runs overlap.
 * After all tasks have ended, the run fails with the names of those that failed.
 */
export async function periodicWork(): Promise<void> {
  const failures = new Map<string, Error>();
  const recordFailure =
    (name: string) =>
    (error: Error): void => {
      if (isCancellation(error)) throw error;
      failures.set(name, error);
    };
  const pass = async (index: number): Promise<void> => {
    if (index > 0) await sleep(index * passMs);
    const at = Date.now();
    const due = await activities('Find the due tasks').duePeriodicTasks(at);
    await Promise.all(
      due.map((name) => activities(name).runPeriodicTask(name, at).catch(recordFailure(name))),
    );
  };
  await Promise.all([0, 1, 2, 3].map((index) => pass(index).catch(recordFailure('duePeriodicTasks'))));
  const [cause] = failures.values();
  if (cause)
    throw ApplicationFailure.create({
      message: `Periodic tasks failed: ${[...failures.keys()].join(', ')}`,
      cause,
    });
}
