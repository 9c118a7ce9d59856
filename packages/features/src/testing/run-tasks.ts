import { periodicTasks } from '@perennial/domain/platform/periodic/rules';
import type { JobDeps } from '../background.ts';
import { jobs } from '../registry/jobs.ts';

/** Runs the modules' periodic tasks of one group at the same time, as the worker does. */
export const runTasks = async (group: string, deps: Partial<JobDeps>): Promise<void> => {
  const due = periodicTasks.filter((task) => task.group === group);
  await Promise.all(due.flatMap(({ name }) => jobs.map(({ tasks }) => tasks?.[name]?.(deps as JobDeps))));
};
