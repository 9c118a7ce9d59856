import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { backOffMs } from '@perennial/domain/time/back-off';
import type { UseCaseDeps } from '../../../deps.ts';
import { endIssue, openIssue } from './issue-ticket.ts';

const maxBackOffMs = 600_000;

/** Opens or ends the ticket of a migration's issue. A failure is stored, because the migration's page shows it. */
export const trackMigrationIssue = async (deps: UseCaseDeps, job: Job): Promise<JobProgress> => {
  const { store, now, logger } = deps;
  const task = await store.migrationIssues.pending(`${job.tenant}/${job.id}`);
  if (!task) return jobDone;
  const { id, tenant, attempts, gone } = task;
  const scope = { tenant, actor: systemActor, requestId: id };
  try {
    if (gone) await endIssue(deps, scope, task);
    const ticket = gone ? task.ticket : await openIssue(deps, scope, task);
    await store.migrationIssues.done(task, ticket);
    return { status: gone ? 'The issue is gone' : `Tracked in ticket ${ticket}` };
  } catch (e) {
    const error = e instanceof Error ? e.message : String(e);
    const waitMs = backOffMs(attempts, { maxMs: maxBackOffMs });
    logger.warn({ issue: id, attempts, error }, "failed to open or end the migration's ticket; will retry");
    await store.migrationIssues.failed(task, error, now() + waitMs);
    return { status: "Failed and will be retried; the migration's page shows the error", waitMs };
  }
};
