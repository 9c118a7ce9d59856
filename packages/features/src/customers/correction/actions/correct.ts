import { originalPeriod } from '@perennial/domain/contracts/attainment/period';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import { submitReview } from '../../annual-review/actions/submit.ts';
import { signedReports } from '../queries/signed-reports.ts';

/** Returns the name of the correction. A repeat returns the one that waits for its signatures. */
export const correctReport = async (
  deps: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  contract: Contract,
  { report, reason }: { report: string; reason: string },
): Promise<string> => {
  const { store } = deps;
  const [found] = await signedReports(store, scope, contract, report);
  if (!found) throw invalidField('/report', 'unknown', msg('correction.notSigned', { report }));
  const { hash, differences, correction } = found;
  if (correction?.isSigned)
    throw new DomainError(
      'record.illegalTransition',
      msg('correction.replaced', { report, other: correction.report }),
    );
  if (correction) return correction.report;
  if (differences.length === 0)
    throw new DomainError('record.illegalTransition', msg('correction.nothingDiffers', { report }));
  const corrects = { report, hash, reason, differences };
  const review = await store.annualReviews.get(scope, report);
  if (review) return (await submitReview(deps, scope, review.year, review.input, corrects)).no;
  const original = originalPeriod(report);
  const earlier = (await store.quarterlyReports.sealedPeriods(scope, contract.id)).filter(
    (one) => originalPeriod(one) === original,
  );
  const period = `${original}-c${earlier.length}`;
  await store.quarterlyReports.seal(scope, { contract: contract.id, period }, corrects);
  return period;
};
