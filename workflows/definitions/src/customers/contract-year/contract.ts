import type { Job } from '@perennial/domain/platform/background/rules';

export type YearProgress = {
  customer: string;
  phase: 'on-track' | 'overdue' | 'closed';
  /** Markdown. */
  details: string;
  /** Of the obligation that is due first. */
  owner?: string | undefined;
  /** Absent once the year is closed. */
  wait?: { until: number; ms: number; summary: string };
};

/** Each is safe to repeat. */
export type YearActivities = {
  /** `at` is the workflow's time. Returns null if the contract has no such year. */
  advanceContractYear: (job: Job, at: number) => Promise<YearProgress | null>;
  sweepContractYears: () => Promise<void>;
  sweepProblems: () => Promise<void>;
};
