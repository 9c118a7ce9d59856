/** The customer's answer to a renewal proposal. */

import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../deps.ts';
import { type AnnualReview, offeredOptions, reportOf } from '../rules.ts';

export type Answer = { option?: number | undefined } | { reason: string };

/** Choosing an option asks the customer's owner to sign it. A proposal that was declined can still be accepted. */
export const answerProposal = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  review: AnnualReview,
  given: Answer,
): Promise<AnnualReview> => {
  const { no, year } = review;
  const { options } = reportOf(review).renewal;
  const [count, offered] = [options.length, offeredOptions(options).map(({ option }) => option)];
  const answer: { option: number } | { reason: string } =
    'reason' in given ? given : { option: given.option ?? offered[0] ?? 1 };
  if ('option' in answer && answer.option > count)
    throw invalidField('/option', 'unknown', msg('annualReview.unknownOption', { no, count }));
  if ('option' in answer && (review.hasNoOffer || !offered.includes(answer.option)))
    throw new DomainError('record.illegalTransition', msg('annualReview.notOffered', { no }));
  const others = (await store.annualReviews.list(scope, { year })).items.filter((one) => one.no !== no);
  const rival = others.find(
    ({ state, openedAt }) =>
      state === 'accepted' || state === 'accepting' || (state !== 'returned' && openedAt >= review.openedAt),
  );
  if (rival)
    throw new DomainError('record.illegalTransition', msg('annualReview.replaced', { no, other: rival.no }));
  const saved = await store.annualReviews.update(scope, no, (old) => {
    const isRepeat =
      'option' in answer
        ? old.state === 'accepting' && old.choice?.option === answer.option
        : old.state === 'declined';
    if (isRepeat) return undefined;
    if (old.state !== 'signed' && old.state !== 'declined')
      throw new DomainError('record.illegalTransition', msg('annualReview.notOpen', { no }));
    if ('reason' in answer)
      return {
        record: { ...old, state: 'declined', remark: answer.reason, decidedAt: now() },
        action: 'declined',
        reason: answer.reason,
      };
    const choice = { option: answer.option, round: (old.choice?.round ?? 0) + 1 };
    return {
      record: { ...old, state: 'accepting', choice, remark: undefined, decidedAt: undefined },
      action: 'option-chosen',
    };
  });
  return saved ?? review;
};
