/** What a check of a migration found. Only `passed` lets a gate open: what was skipped or could not be measured does not. */
import type { Coded } from '@perennial/messages/plain';

export const verdicts = ['passed', 'failed', 'inconclusive', 'skipped'] as const;
export type Verdict = (typeof verdicts)[number];

export type CheckLevel = 'L0' | 'L1' | 'L2' | 'L3';

/**
 * `evidence` says what was compared and, for a failure, what is wrong and where. `summary` is the evidence without row
 * values, for places that must not hold them; it defaults to `evidence`.
 */
export type CheckResult = Coded<'evidence'> &
  Partial<Coded<'summary'>> & {
    level: CheckLevel;
    /** `counts`, `checksum`, or the invariant's id. */
    id: string;
    verdict: Verdict;
  };

/** An empty list is inconclusive, not a pass. */
export const verdictOf = (results: readonly Pick<CheckResult, 'verdict'>[]): Verdict => {
  if (results.some((r) => r.verdict === 'failed')) return 'failed';
  if (results.length === 0 || results.some((r) => r.verdict === 'inconclusive')) return 'inconclusive';
  return results.some((r) => r.verdict === 'skipped') ? 'skipped' : 'passed';
};

/** Findings are accepted by their id, which may hold only these characters. */
export const checkId = (...names: string[]): string =>
  names
    .join('.')
    .replaceAll(/[^\p{L}\p{N}._-]/gu, '')
    .slice(0, 100);
