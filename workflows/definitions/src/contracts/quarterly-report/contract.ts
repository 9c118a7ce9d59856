/** The way of a quarterly report to its customer: frozen, signed, sent. */

import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';

/** The workflow type. */
export const quarterlyReportWorkflow = 'quarterly-report';

/** `period` is `2026-Q3`. */
export type QuarterlyReportInput = { tenant: string; contract: string; period: string };

/** `display` is the vendor's language and time zone; an earlier release recorded none. */
export type DueReport = QuarterlyReportInput & { display?: Display };

export type QuarterlyReportActivities = {
  dueReports(): Promise<DueReport[]>;
  /** Freezes the report if nobody has, and answers the approval that its signatures are asked for by. */
  askForReview(of: QuarterlyReportInput): Promise<ApprovalRecord>;
  /** Writes to the customer once it is signed; to those who look after the customer when it was returned. */
  endReview(of: QuarterlyReportInput & { approval: string; signed: boolean }): Promise<void>;
};
