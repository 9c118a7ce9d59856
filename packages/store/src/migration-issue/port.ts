import type { RunIssue } from '@perennial/domain/migration/issues/rules';
import type { ReportIssue } from '@perennial/domain/migration/report/rules';
import type { Scope } from '@perennial/domain/scope/rules';

/** Something the service desk has to be told of an issue: that there is one, or that it is gone. */
export type IssueTask = {
  id: string;
  tenant: string;
  customer: string;
  site: string;
  no: string;
  issue: RunIssue;
  /** Counts how often it came back: each time is a ticket of its own. */
  time: number;
  ticket?: string;
  gone: boolean;
  attempts: number;
};

export interface MigrationIssueRepository {
  lease(now: number, leaseMs: number, limit: number): Promise<IssueTask[]>;
  /** Undefined if the issue is absent or its ticket is up to date. */
  pending(id: string): Promise<IssueTask | undefined>;
  /** The ticket is there, and knows what the task said. What has changed since is another task. */
  done(task: IssueTask, ticket: string | undefined): Promise<void>;
  failed(id: string, error: string, retryAt: number): Promise<void>;
  /** Of one run, with those that somebody has linked; a ticket that is not opened yet says why. */
  list(scope: Scope, no: string): Promise<ReportIssue[]>;
}
