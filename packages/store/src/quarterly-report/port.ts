import type { Corrects } from '@perennial/domain/correction/rules';
import type { QuarterFacts, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Titles } from '@perennial/domain/work-done/rules';
import type { Delivery } from '../delivery/port.ts';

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

export interface QuarterlyReportRepository {
  /** The sealed one, or what it would be now. Undefined for a contract that is absent or outside the scope. */
  read(scope: Scope, key: ReportKey): Promise<StoredQuarterlyReport | undefined>;
  /** What the report would be now, even if one is sealed. */
  current(scope: Scope, key: ReportKey): Promise<QuarterlyReport | undefined>;
  /** Of the tickets that a quarterly report or an annual review lists. The caller has read that report. */
  titles(scope: Scope, report: Pick<QuarterlyReport, 'workDone'>): Promise<Titles>;
  /** Each report's corrections follow it. */
  sealedPeriods(scope: Scope, contract: string): Promise<string[]>;
  /**
   * Freezes the facts of a period that is over, and the report made of them, once and for all: the first one stays, and is
   * answered. One that was returned is open to be reviewed again. Undefined as for `read`. With `corrects`, it is a
   * correction, and is due for signatures.
   * @throws DomainError `report.early` while the period goes on, with its end
   */
  seal(scope: Scope, key: ReportKey, corrects?: Corrects): Promise<StoredQuarterlyReport | undefined>;
  /**
   * Of every vendor, reports that nobody has asked signatures for: of the last quarter, under contracts that were here
   * before it ended, and those that are open again. A report that needs no signatures waits for a person to send it.
   */
  due(limit: number): Promise<DueReport[]>;
  /** Seals the report and notes that signatures are asked for; repeating it answers the same attempt. */
  review(
    scope: Scope,
    key: ReportKey,
  ): Promise<(StoredQuarterlyReport & { review: ReportReview }) | undefined>;
  /** Seals the report like `seal`, but requests no signatures. */
  freeze(scope: Scope, key: ReportKey): Promise<StoredQuarterlyReport | undefined>;
  /** Queues a sealed report's mail without signatures, once, and withdraws a pending request for them. */
  send(scope: Scope, key: ReportKey, letters: readonly Delivery[]): Promise<void>;
  /** Ends the attempt and queues its letters with it, once. */
  reviewed(
    scope: Scope,
    key: ReportKey,
    end: { approval: string; state: 'returned' | 'sent'; letters: readonly Delivery[] },
  ): Promise<void>;
}
