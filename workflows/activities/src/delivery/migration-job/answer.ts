import type { MigrationJobActivities } from '@perennial/definitions/delivery/migration-job/contract';
import type { JobAnswer } from '@perennial/domain/delivery/migration/job/answer';
import type { JobKind, JobQuestion, Jobs } from '@perennial/domain/delivery/migration/job/rules';
import { DomainError } from '@perennial/domain/errors';
import type { MigrationJobRepository } from '@perennial/store/delivery/migration-job/repository';
import { ApplicationFailure, log } from '@temporalio/activity';

type Of = { tenant: string; id: string };

/**
 * A `DomainError` is returned to the client, so it must contain no address or secret. Other errors are
 * retried, so handlers that write must be idempotent.
 */
export type JobHandlers = {
  [K in JobKind]: (asks: Jobs[K]['asks'], of: Of) => Promise<Jobs[K]['answers']>;
};

export type JobDeps = {
  jobs: Pick<MigrationJobRepository, 'read' | 'answer'>;
  handlers: JobHandlers;
};

/** One case per kind, because TypeScript cannot correlate `kind` and `asks` across the union. */
const handle = (handlers: JobHandlers, question: JobQuestion, of: Of): Promise<Jobs[JobKind]['answers']> => {
  switch (question.kind) {
    case 'introspect':
      return handlers[question.kind](question.asks, of);
    case 'draft-target':
      return handlers[question.kind](question.asks, of);
    case 'sample-rows':
      return handlers[question.kind](question.asks, of);
    case 'preview-rows':
      return handlers[question.kind](question.asks, of);
    case 'inspect-plan':
      return handlers[question.kind](question.asks, of);
    case 'list-held':
      return handlers[question.kind](question.asks, of);
    case 'fix-held':
      return handlers[question.kind](question.asks, of);
    case 'retry-held':
      return handlers[question.kind](question.asks, of);
    case 'waive-held':
      return handlers[question.kind](question.asks, of);
    case 'list-later-writes':
      return handlers[question.kind](question.asks, of);
    case 'prove':
      return handlers[question.kind](question.asks, of);
  }
};

const attempt = async <T>(
  work: Promise<T>,
): Promise<{ ok: T } | Extract<JobAnswer, { problem: unknown }>> => {
  try {
    return { ok: await work };
  } catch (e) {
    if (!(e instanceof DomainError)) throw e;
    const { code, message, text, details, cause } = e;
    if (cause !== undefined) log.warn('migration job failed', { code, message, cause: String(cause) });
    return { problem: { code, ...text, ...(details.errors ? { errors: details.errors } : {}) } };
  }
};

export const answerMigrationJob =
  ({ jobs, handlers }: JobDeps): MigrationJobActivities['answerMigrationJob'] =>
  async ({ tenant, id }) => {
    const job = await jobs.read(tenant, id);
    if (!job) throw ApplicationFailure.nonRetryable(`there is no job ${id}, or not any more`, 'notFound');
    if (job.answer) return;
    const answer = await attempt(handle(handlers, job.question, { tenant, id }));
    await jobs.answer(tenant, id, answer);
  };
