/** Turns the jobs and periodic tasks of the platform and the modules into activities. */

import type { GenericJobActivities } from '@perennial/definitions/platform/background/contract';
import { type PeriodicTaskName, periodicTasks } from '@perennial/domain/platform/periodic/rules';
import type { BackgroundWork, JobDeps } from '@perennial/features/background';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { queryRunner } from '@perennial/features/prevention/check-set/actions/run-queries';
import { jobs } from '@perennial/features/registry/jobs';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { Context } from '@temporalio/activity';
import { withHeartbeat } from '../../delivery/migration/heartbeat.ts';
import { testRepeater } from '../../delivery/site-upgrade/requirements.ts';
import { runCheckAt } from '../../prevention/probe/run-check.ts';
import { type PeriodicHandlers, periodicActivities } from '../periodic/create.ts';
import { platformWork } from './platform.ts';

/** Pages link to the console. `allow` is as for webhooks. */
export type PagingOptions = { consoleUrl: string; allow: readonly string[] };

type Activities = Record<string, (...args: never[]) => Promise<unknown>>;

/** The workflows `reminders` and `protection` run several tasks by one activity name. */
const combinedTasks = (tasks: PeriodicHandlers): Activities => {
  const inGroup = (group: string): PeriodicTaskName[] =>
    periodicTasks.filter((task) => task.group === group).map(({ name }) => name);
  /** Rejects only after all tasks have ended. */
  const runAll = async (names: PeriodicTaskName[]): Promise<void> => {
    const running = names.map((name) => tasks[name]());
    await Promise.allSettled(running);
    await Promise.all(running);
  };
  const warnings: PeriodicTaskName[] = ['checkHolidayData'];
  const calledSeparately = [...warnings, 'remindOfAssessments', 'remindOfRegulations'];
  return {
    warnOfHolidayData: () => runAll(warnings),
    remindOfImprovements: () =>
      runAll(inGroup('reminders').filter((name) => !calledSeparately.includes(name))),
    sweepProtection: () => runAll(inGroup('protection')),
  };
};

export const backgroundActivities = (
  given: Pick<JobDeps, 'store' | 'now' | 'logger' | 'connectors'>,
  { consoleUrl, allow }: PagingOptions = { consoleUrl: '', allow: [] },
  modules: readonly BackgroundWork[] = jobs,
): Activities => {
  const all = [platformWork(given.store, allow), ...modules];
  const shared = {
    ...given,
    consoleUrl,
    displayOf: vendorDisplays(given.store),
    runQueries: queryRunner(given),
    repeatTests: testRepeater(given),
  };
  const currentDeps = (): JobDeps => {
    const { client, info, cancellationSignal: signal } = Context.current();
    return {
      ...shared,
      client,
      flowQueue: info.taskQueue.replace(/-io$/, '-flow'),
      command: ticketCommander(client, given.store),
      runCheck: (request, inputs) => runCheckAt(given, request, { inputs, signal }),
    };
  };
  const activitiesOf = (part: 'activities' | 'tasks'): Activities => {
    const found: Activities = {};
    for (const work of all) {
      const handlers: BackgroundWork['activities'] = work[part];
      for (const [name, handler] of Object.entries(handlers ?? {})) {
        if (name in found) throw new Error(`Two features handle the activity ${name}; rename one`);
        found[name] = (...args) => withHeartbeat(() => handler(currentDeps(), ...args));
      }
    }
    return found;
  };
  const steps = new Map(all.flatMap((work) => Object.entries(work.steps ?? {})));
  const stepJob: GenericJobActivities['stepJob'] = async (job, kind) => {
    const step = steps.get(kind);
    if (!step) throw new Error(`This worker has no handler for jobs of the kind ${kind}; upgrade it`);
    return withHeartbeat(() => step(currentDeps(), job));
  };
  // `defineJobs` has checked that every declared task has a handler.
  const tasks = activitiesOf('tasks') as PeriodicHandlers;
  return {
    ...activitiesOf('activities'),
    ...tasks,
    ...combinedTasks(tasks),
    ...periodicActivities(given, tasks),
    stepJob,
  };
};
