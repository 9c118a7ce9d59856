/** A site's record has only the beginning of each last result. Its evidence has every attempt, in full. */
import type { PastRollback, SiteEvidence, StepRun } from '@perennial/domain/delivery/upgrade/site/rules';
import { evidenceIn, fromField, multiline, type Text } from '@perennial/messages/message';
import type { PackFacts } from './pack.ts';

export type Result = Omit<StepRun, 'stage' | 'tookMs'>;

/** `isBefore` and `isUndoing`: the checks also run on the old version, under the same ids. */
type Recorded = Result & { attempt: number; isBefore: boolean; isUndoing: boolean };

const precedesInstallation = ({ what, task }: SiteEvidence): boolean =>
  ['pre-flight', 'drain', 'invariants'].includes(task?.stage ?? what);

export const historyOf = ({ site, evidence }: PackFacts): Recorded[] =>
  evidence.flatMap((one) => {
    const { at, attempt, what } = one;
    const stage = site.stages.findLast(({ startedAt }) => startedAt < at)?.stage;
    const isUndoing = stage === 'rollback' || /^undo /.test(what);
    return one.results.map((result) => ({
      ...result,
      at,
      attempt,
      isUndoing,
      isBefore: precedesInstallation(one),
    }));
  });

/** The evidence of a step. The worker's clock may be ahead of the workflow's, so it can seem to be later. */
export const inFull = (history: readonly Recorded[], step: Result): Recorded | undefined => {
  const own = history.filter(({ id }) => id === step.id);
  const previous = own.findLast(({ at }) => at <= step.at);
  return previous?.verdict === step.verdict
    ? previous
    : own.find(({ at, verdict, isUndoing }) => at > step.at && verdict === step.verdict && !isUndoing);
};

/** The results that precede `last`, oldest first. A pass is left out unless it belongs to another attempt. */
export const earlierResults = (own: readonly Recorded[], last: Result | undefined): Result[] => {
  if (!last) return own.filter(({ verdict, isUndoing }) => verdict !== 'passed' && !isUndoing);
  const whole = inFull(own, last);
  return own.filter((one) => {
    if (one === whole || one.at > last.at) return false;
    if (one.verdict === 'failed') return true;
    return !one.isUndoing && (one.verdict !== 'passed' || one.attempt !== whole?.attempt);
  });
};

/** A reason that the workflow has shortened is replaced by the failures that it came from. */
export const rollbackReason = (evidence: readonly SiteEvidence[], rollback: PastRollback): Text => {
  const { results = [] } = evidence.findLast(({ at }) => at <= rollback.calledAt) ?? {};
  const failures = results.filter(({ verdict }) => verdict === 'failed');
  return rollback.cause === 'gate' && rollback.reason.includes('…') && failures.length > 0
    ? multiline(failures.map(evidenceIn))
    : fromField('reason', rollback);
};
