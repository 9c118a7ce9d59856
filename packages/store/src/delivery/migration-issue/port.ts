import type { RunIssue } from '@perennial/domain/delivery/migration/issues/rules';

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
