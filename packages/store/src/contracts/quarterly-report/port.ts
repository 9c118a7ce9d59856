import type { QuarterFacts, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';

/** `period` is `2026-Q3`, or any other a contract names: `2026`, `2026-03`. */
export type ReportKey = { contract: string; period: string };

/**
 * Where a sealed report stands on its way to the customer: `asked` for signatures, `returned` by who should have signed,
 * `open` again after that, or `sent`. Each attempt is an approval of its own, `approval` its number. It is empty for a
 * report that was sent without signatures.
 */
export type ReportReview = {
  state: 'asked' | 'returned' | 'open' | 'sent';
  attempt: number;
  approval: string;
  /** Epoch ms. */
  at: number;
};

/** `text`: canonical JSON of the report, whose SHA-256 is `hash`. `sealedAt`: epoch ms; absent for an interim report. */
export type StoredQuarterlyReport = {
  hash: string;
  text: string;
  report: QuarterlyReport;
  facts: QuarterFacts;
  sealedAt?: number;
  review?: ReportReview;
};

export type DueReport = ReportKey & { tenant: string };
