import { quarterlyReport } from '@perennial/domain/contracts/quarterly-report/report';
import type { QuarterFacts } from '@perennial/domain/contracts/quarterly-report/rules';
import { someFacts } from '@perennial/domain/contracts/quarterly-report/testing/facts';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import type { StoredQuarterlyReport } from '@perennial/store/contracts/quarterly-report/port';

/** The sealed report of `2026-Q1`. */
export const aQuarter = (over: Partial<QuarterFacts> = {}): StoredQuarterlyReport => {
  const facts = someFacts(over);
  const report = quarterlyReport(facts);
  const text = canonicalize(report);
  return { hash: textHash(text), text, report, facts, sealedAt: facts.until };
};
