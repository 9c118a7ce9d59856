/**
 * Runs database work for an API request, since only workers can reach the databases. Workflow ID:
 * `migration-job/{tenant}/{id}`.
 */
import type { JobRef } from '@perennial/domain/delivery/migration/job/rules';

/** Only a reference: the request and its result stay in the store. */
export type MigrationJobInput = JobRef;

export type MigrationJobActivities = {
  /** Runs the stored request and saves its result. Skips a job that already has one. */
  answerMigrationJob(of: JobRef): Promise<void>;
};
