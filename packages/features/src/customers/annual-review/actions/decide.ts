/** The answer to a review's proposal. The renewal makes the offer, and shows its state in the review. */
import { isSameTerm } from '@perennial/domain/contracts/contract/merge';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { findContract } from '../../../contracts/contract/api/index.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { renew } from '../../renewal/actions/renew.ts';
import { withdrawOpenOffer } from '../../renewal/actions/withdraw.ts';
import { hasUnearnedRise } from '../queries/unearned.ts';
import { withScenario } from '../rules/renewal.ts';
import { type AnnualReview, offeredOptions, reportOf } from '../rules.ts';
import { optionNotes } from '../summary.ts';
import { sourceOf } from './submit.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** `approval`: the signature that an earlier release has requested for it. */
export const offerOption = async (
  deps: Deps,
  asker: Scope,
  review: AnnualReview,
  number: number,
  approval?: string,
): Promise<void> => {
  const { store } = deps;
  // The customer's owner may choose an option, but reads only part of what an offer needs.
  const scope = { ...vendorOf(asker), actor: asker.actor };
  const report = reportOf(review);
  const { from, to, options } = report.renewal;
  const { scenario = {}, fee = 0 } = options[number - 1] ?? {};
  const source = await sourceOf(store, scope, report);
  const { levels, phases, unentered } = withScenario(source, scenario);
  const isSameSla = isSameTerm([levels, phases ?? []], [source.levels, source.phases ?? []]);
  const isUnearned = await hasUnearnedRise(store, scope, review);
  const option = {
    review: review.no,
    number,
    sla: isSameSla ? undefined : { levels, phases, unentered },
    notes: {
      'zh-CN': optionNotes(report, number, isUnearned, 'zh-CN'),
      'en': optionNotes(report, number, isUnearned, 'en'),
    },
  };
  const contract = await findContract(store, scope, review.contract);
  await renew(deps, scope, contract, { fee, from, to, onPaper: false, option, approval });
};

const requireOpen = async ({ store }: Deps, scope: Scope, review: AnnualReview): Promise<void> => {
  const { no, year } = review;
  const others = (await store.annualReviews.list(scope, { year })).items.filter((one) => one.no !== no);
  const rival = others.find(
    ({ state, openedAt }) =>
      state === 'accepted' || state === 'accepting' || (state !== 'returned' && openedAt >= review.openedAt),
  );
  if (rival)
    throw new DomainError('record.illegalTransition', msg('annualReview.replaced', { no, other: rival.no }));
  if (!['signed', 'accepting', 'declined'].includes(review.state))
    throw new DomainError('record.illegalTransition', msg('annualReview.notOpen', { no }));
};

/** Offers an option to the customer's owner, in place of any open offer. A proposal that was declined can still be accepted. */
export const acceptProposal = async (
  deps: Deps,
  scope: Scope,
  review: AnnualReview,
  given: number | undefined,
): Promise<AnnualReview> => {
  const { no, state, choice } = review;
  const { options } = reportOf(review).renewal;
  const offered = offeredOptions(options).map(({ option }) => option);
  const number = given ?? offered[0] ?? 1;
  if (number > options.length)
    throw invalidField(
      '/option',
      'unknown',
      msg('annualReview.unknownOption', { no, count: options.length }),
    );
  await requireOpen(deps, scope, review);
  if (review.hasNoOffer || !offered.includes(number))
    throw new DomainError('record.illegalTransition', msg('annualReview.notOffered', { no }));
  if (state !== 'accepting' || choice?.option !== number) await offerOption(deps, scope, review, number);
  return (await deps.store.annualReviews.get(scope, no)) ?? review;
};

export const declineProposal = async (
  deps: Deps,
  scope: Scope,
  review: AnnualReview,
  reason: string,
): Promise<AnnualReview> => {
  const { store, now } = deps;
  const { no, contract, state, choice } = review;
  await requireOpen(deps, scope, review);
  if (state === 'accepting' && choice && !choice.renewal)
    await offerOption(deps, scope, review, choice.option, choice.approval);
  await withdrawOpenOffer(store, scope, contract, ({ option }) => option?.review !== no);
  const saved = await store.annualReviews.update(scope, no, (old) => {
    if (old.state === 'declined') return undefined;
    if (old.state !== 'signed')
      throw new DomainError('record.illegalTransition', msg('annualReview.notOpen', { no }));
    return {
      record: { ...old, state: 'declined', remark: reason, decidedAt: now() },
      action: 'declined',
      reason,
    };
  });
  return saved ?? review;
};
