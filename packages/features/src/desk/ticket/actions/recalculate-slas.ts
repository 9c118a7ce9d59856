/**
 * Applies changed terms to open tickets: each ticket once, soonest due first. The tickets are listed when the run takes
 * effect and again when they are done, to catch those opened in the meantime.
 */

import { DomainError, httpStatus } from '@perennial/domain/errors';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { backOffMs } from '@perennial/domain/time/back-off';
import type { Logger } from '@perennial/service-kit/logger';
import type { RunJob, RunTask } from '@perennial/store/platform/run/port';
import { targetsOf } from '../../../contracts/sla/actions/targets.ts';
import { keepsUntilOf, type RetargetDeps, retargetTicket } from './retarget.ts';

/** `lanes`: how many tickets are updated concurrently. Default 8. */
export type RecalculateDeps = RetargetDeps & { logger: Logger; lanes?: number };

/** Longer than a batch takes when every command runs into its time limit. */
const leaseMs = 30_000;
const defaultLanes = 8;
const batch = 32;
const maxAttempts = 8;
/** A ticket that was being opened when the run was stored is in the store by then. */
const settleMs = 3_000;
const recheckMs = 1_000;
/** Ends a run whose tickets keep their old terms. */
const maxRounds = 10;

/** Temporal or the store is unavailable, which does not count as an attempt. */
const isTransient = (e: unknown): boolean => e instanceof DomainError && httpStatus[e.code] === 503;

const textOf = (e: unknown): string => (e instanceof Error ? e.message : String(e));

/** The tickets whose clocks differ from what their contracts now promise them. */
const targetsNow = async ({ store, now }: RecalculateDeps, job: RunJob) => {
  const targets = await targetsOf(store, job.tenant, {
    contracts: job.contracts,
    now: now(),
    keepsUntil: (ticket) => keepsUntilOf(job, ticket),
  });
  return targets.filter((t) => !job.failed.includes(t.ticket));
};

/** Tickets that wait for a retry need no step every second, which would fill the workflow's history. */
const pauseMs = ({ nextItemAt }: RunJob, now: number): number => Math.max(recheckMs, nextItemAt - now);

/** Begins the run, waits for its tickets, adds those opened since, or ends it. */
const advanceRun = async (deps: RecalculateDeps, job: RunJob): Promise<void> => {
  const { store, now } = deps;
  if (job.round > 0 && job.open > 0) return store.runs.lookAgain(job, now() + pauseMs(job, now()));
  const settled = job.effectiveFrom + settleMs;
  if (job.round > 0 && now() < settled) return store.runs.lookAgain(job, settled);
  const targets = job.round < maxRounds ? await targetsNow(deps, job) : [];
  if (job.round > 0 && targets.length === 0) return store.runs.end(job);
  return store.runs.addRound(job, job.round + 1, targets, now() + recheckMs);
};

/** Returns false on an outage; the ticket is then retried when its lease expires. */
const updateTicket = async (deps: RecalculateDeps, task: RunTask): Promise<boolean> => {
  const { store, now, logger } = deps;
  try {
    await store.runs.itemDone(task.id, await retargetTicket(deps, task));
    return true;
  } catch (e) {
    const error = textOf(e);
    if (isTransient(e)) {
      logger.warn({ run: task.run.id, ticket: task.ticket, error }, 'failed to reach the ticket; will retry');
      return false;
    }
    const park = task.attempts + 1 >= maxAttempts;
    logger[park ? 'error' : 'warn'](
      { run: task.run.id, ticket: task.ticket, error, park },
      'failed to recalculate the SLA of the ticket',
    );
    await store.runs.itemFailed(
      task.id,
      error,
      now() + backOffMs(task.attempts, { firstMs: 500, maxMs: 60_000 }),
      park,
    );
    return true;
  }
};

/** Returns the size of the batch. */
const updateBatch = async (deps: RecalculateDeps, run: RunJob): Promise<number> => {
  const { store, now, lanes = defaultLanes } = deps;
  const tasks = await store.runs.leaseItems(run, now(), leaseMs, batch);
  const waiting = [...tasks];
  let outage = false;
  const work = async (): Promise<void> => {
    for (let task = waiting.shift(); task && !outage; task = waiting.shift())
      if (!(await updateTicket(deps, task))) outage = true;
  };
  await Promise.all(Array.from({ length: Math.min(lanes, tasks.length) }, work));
  return tasks.length;
};

export const recalculateSlas = async (deps: RecalculateDeps, { tenant, id }: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const job = await store.runs.pending(tenant, id);
  if (!job) return jobDone;
  const untilEffective = job.effectiveFrom - now();
  if (untilEffective > 0) return { status: 'Waiting for the change to take effect', waitMs: untilEffective };
  // Tickets get the newest terms, so every run in effect must list its tickets before any of them is updated.
  for (const run of await store.runs.notBegun(tenant, now())) await advanceRun(deps, run);
  if (job.round > 0) await advanceRun(deps, job);
  const updated = await updateBatch(deps, job);
  const run = await store.runs.get({ tenant, actor: systemActor, requestId: job.requestId }, id);
  if (!run) return jobDone;
  const status = `${run.source}: ${run.done} of ${run.total} tickets recalculated, ${run.failed} failed`;
  return run.state === 'done' ? { status } : { status, waitMs: updated > 0 ? 0 : pauseMs(job, now()) };
};
