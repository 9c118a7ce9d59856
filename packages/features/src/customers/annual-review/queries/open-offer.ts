import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { offeredOptions, reportOf } from '../rules.ts';

/** The unanswered proposal of a contract's newest annual review. */
export const openOffer = async (store: Store, scope: Scope, contract: string) => {
  const review = (await store.annualReviews.list(scope, { contract })).items.find(
    ({ state }) => state !== 'returned',
  );
  if (!review || review.hasNoOffer || (review.state !== 'signed' && review.state !== 'awaitingSignature'))
    return undefined;
  const { no, remark } = review;
  const {
    currency,
    renewal: { from, to, options },
  } = reportOf(review);
  return { no, from, to, currency, remark, fees: offeredOptions(options).flatMap(({ fee }) => fee ?? []) };
};
