import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import { offeredOptions, reportOf } from '../rules.ts';

/** The unanswered proposal of a contract's newest annual review. */
export const openOffer = async (store: Store, scope: Scope, contract: string) => {
  const review = (await store.annualReviews.list(scope, { contract })).items.find(
    ({ state }) => state !== 'returned',
  );
  if (!review || review.hasNoOffer || review.state === 'accepted' || review.state === 'declined')
    return undefined;
  const { no, state, choice, remark } = review;
  const {
    currency,
    renewal: { from, to, options },
  } = reportOf(review);
  const open = offeredOptions(options).filter(
    ({ option }) => state !== 'accepting' || option === choice?.option,
  );
  return { no, from, to, currency, remark, fees: open.flatMap(({ fee }) => fee ?? []) };
};
