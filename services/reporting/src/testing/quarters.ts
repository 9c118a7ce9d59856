import { textHash } from '@perennial/domain/hash/text';
import { quarterlyReport } from '@perennial/domain/quarterly-report/report';
import type { QuarterFacts } from '@perennial/domain/quarterly-report/rules';
import { someFacts } from '@perennial/domain/quarterly-report/testing/facts';
import { canonicalize } from '@perennial/domain/signature/canonicalize';
import type { StoredQuarterlyReport } from '@perennial/store/quarterly-report/port';

/** The sealed report of `2026-Q1`. */
export const aQuarter = (over: Partial<QuarterFacts> = {}): StoredQuarterlyReport => {
  const facts = someFacts(over);
  const report = quarterlyReport(facts);
  const text = canonicalize(report);
  return { hash: textHash(text), text, report, facts, sealedAt: facts.until };
};
