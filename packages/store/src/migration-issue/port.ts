import type { RunIssue } from '@perennial/domain/migration/issues/rules';
import type { ReportIssue } from '@perennial/domain/migration/report/rules';
import type { Scope } from '@perennial/domain/scope/rules';

/** A pending ticket update: an issue has appeared or has been resolved. */
export type IssueTask = {
  id: string;
  tenant: string;
  customer: string;
  site: string;
  no: string;
  issue: RunIssue;
  /** Occurrence number. Each recurrence gets its own ticket. */
  time: number;
  ticket?: string;
  gone: boolean;
  attempts: number;
};

export interface MigrationIssueRepository {
  /** Undefined if the issue is absent or its ticket is up to date. */
  pending(id: string): Promise<IssueTask | undefined>;
  /** Marks the ticket as up to date with this task. Later changes form a new task. */
  done(task: IssueTask, ticket: string | undefined): Promise<void>;
  failed(task: IssueTask, error: string, retryAt: number): Promise<void>;
  /**
   * A run's issues, including manually linked tickets. If a ticket is not open yet, `state` has the error.
   */
  list(scope: Scope, no: string): Promise<ReportIssue[]>;
}
