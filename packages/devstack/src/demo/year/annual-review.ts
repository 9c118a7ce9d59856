/** The end of `demo:year`: the annual review is signed, and Acme accepts a stricter SLA. */

import { addDays } from '@perennial/domain/time/dates';
import { acceptProposal } from '@perennial/features/customers/annual-review/actions/decide';
import { applyOutcome, approvalOf } from '@perennial/features/customers/annual-review/actions/follow';
import { submitReview } from '@perennial/features/customers/annual-review/actions/submit';
import type { AnnualReview, ReviewInput } from '@perennial/features/customers/annual-review/rules';
import { applyAnswer } from '@perennial/features/customers/renewal/actions/follow';
import { latestRenewal } from '@perennial/features/customers/renewal/queries/next';
import { approvalOf as renewalApprovalOf } from '@perennial/features/customers/renewal/summary';
import { firstYearOf } from './mark.ts';
import type { Past } from './past.ts';

/** Work that needs the contract year as it is on that day, so it runs while the year is played. */
export type Scene = { day: number; play: () => Promise<void> };

const inputOf = (lastDay: string): ReviewInput => ({
  downtimeCostPerHour: 2_000_000,
  offerCurrent: true,
  benefits: [
    {
      what: '药监检查准备',
      amount: 6_000_000,
      assumption: '两次检查，每次少用 3 人 × 5 天，按每人天 2,000 元计。',
    },
  ],
  plan: [
    { what: '为 UDI 上报接口增加积压监控', owner: 'wu-tao', dueOn: addDays(lastDay, 59) },
    { what: '将 P3 工单的首次响应纳入每周例会', owner: 'chen-jie', dueOn: addDays(lastDay, 90) },
  ],
  options: [
    { name: '时限缩短 25% Faster', targetPercent: 75, feeChangePct: 6 },
    { name: '全天候 24×7', roundTheClock: true, feeChangePct: 10 },
  ],
});

export const reviewOf = async (past: Past): Promise<AnnualReview> => {
  const [review] = (await past.store.annualReviews.list(past.scope, { year: firstYearOf(past).id })).items;
  if (!review) throw new Error(`Contract ${past.contract.id} has no annual review`);
  return review;
};

const renew = async (past: Past): Promise<void> => {
  const { store, scope, contract, now, sign } = past;
  const deps = { store, now, consoleUrl: '' };
  await acceptProposal(deps, scope, await reviewOf(past), 2);
  const offer = await latestRenewal(store, scope, contract.id);
  if (!offer) throw new Error(`Contract ${contract.id} has no renewal`);
  const approval = await sign(await renewalApprovalOf(store, scope, offer));
  await applyAnswer(deps, scope, offer, { approval, isApproved: true, signature: approval.signatures[0] });
};

/** The review is made a fortnight before the term ends, so that the renewal is decided in time. */
export const reviewScenes = (past: Past): Scene[] => {
  const { store, scope, contract, now, sign } = past;
  const deps = { store, now, consoleUrl: '' };
  const signed = async (review: AnnualReview): Promise<void> =>
    void (await applyOutcome(deps, scope, review, await sign(approvalOf(review))));
  const input = inputOf(contract.to);
  return [
    { day: 349, play: async () => signed(await submitReview(deps, scope, firstYearOf(past).id, input)) },
    { day: 356, play: () => renew(past) },
  ];
};
