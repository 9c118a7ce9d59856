import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { nextContractOf } from '../../renewal/queries/next.ts';
import { type AnnualReview, offeredOptions, reportOf } from '../rules.ts';

/** The option to put to an owner who has just confirmed the report, if there is nothing to choose between. */
export const soleOfferOf = async (
  store: Store,
  scope: Scope,
  review: AnnualReview,
  { state, policy }: ApprovalRecord,
): Promise<number | undefined> => {
  if (state !== 'approved' || !policy.confirmable || review.hasNoOffer) return undefined;
  const { renewal, corrects } = reportOf(review);
  const [only, other] = offeredOptions(renewal.options);
  if (corrects || other || only?.fee === undefined) return undefined;
  const { items: accepted } = await store.annualReviews.list(scope, { year: review.year, state: 'accepted' });
  const contract = await store.contracts.get(scope, review.contract);
  const isRenewed = accepted.length > 0 || (contract && (await nextContractOf(store, scope, contract)));
  return isRenewed ? undefined : only.option;
};
