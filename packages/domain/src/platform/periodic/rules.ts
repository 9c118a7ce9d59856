/** The periodic tasks, and when they are due. Each task covers all tenants and is safe to repeat. */
import { modulePeriodicGroups, modulePeriodicTasks } from '../../generated/features.ts';

export const periodicWorkflow = 'periodic-work';

export type Timing = {
  everyMs: number;
  /** Spreads the load. A multiple of `passMs`. */
  offsetMs?: number;
  /** Also due when a worker starts, because a new release or a restore may have brought work. */
  atStart?: true;
};

/** How often the workflow looks for due tasks. The dead-man's switch needs an activity at least every 60 s. */
export const passMs = 15_000;
export const maxAttempts = 3;

const minute = 60_000;

const groups = {
  'drift-check': { everyMs: minute },
  'digests': { everyMs: minute },
  'reminders': { everyMs: 5 * minute, atStart: true },
  'shipped-holidays': { everyMs: 15 * minute, atStart: true },
  ...modulePeriodicGroups,
} as const;

/** The group of each task. */
export const platformTasks = {
  checkDrift: 'drift-check',
  queueDigests: 'digests',
  remindOfAssessments: 'reminders',
  remindOfOverdueRecords: 'reminders',
  remindOfClauses: 'reminders',
  remindOfTriage: 'reminders',
  remindOfArticles: 'reminders',
  warnOfRotaGaps: 'reminders',
  warnOfMissingSigners: 'reminders',
  checkHolidayData: 'reminders',
  addShippedHolidays: 'shipped-holidays',
} as const;

export type PeriodicTaskName = keyof typeof platformTasks | keyof typeof modulePeriodicTasks;
export type PeriodicTask = Timing & { name: PeriodicTaskName; group: string };

/** Earlier releases ran each of their groups by a Schedule whose id and workflow type were the group's name. */
export const periodicGroups: Record<string, Timing> = groups;

export const periodicTasks: readonly PeriodicTask[] = Object.entries({
  ...platformTasks,
  ...modulePeriodicTasks,
}).map(([name, group]) => ({ ...groups[group], name: name as PeriodicTaskName, group }));

/** The first due time after `at`. Intervals count from the epoch, like those of a Temporal Schedule. */
export const nextDueAt = ({ everyMs, offsetMs = 0 }: Timing, at: number): number =>
  (Math.floor((at - offsetMs) / everyMs) + 1) * everyMs + offsetMs;

/** A due time that is more than two intervals away was written by a wrong clock, and is ignored. */
export const isDue = ({ everyMs }: Timing, dueAt: number | undefined, at: number): boolean =>
  dueAt === undefined || dueAt <= at || dueAt > at + 2 * everyMs;
