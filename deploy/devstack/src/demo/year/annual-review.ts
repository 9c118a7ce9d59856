/** The end of `demo:year`: the annual review is signed, and Acme accepts a stricter SLA. */
import { answerProposal } from '@perennial/use-cases/annual-review/decide';
import { applyOutcome, approvalOf } from '@perennial/use-cases/annual-review/follow';
import { submitReview } from '@perennial/use-cases/annual-review/submit';
import { firstYearOf } from './mark.ts';
import type { Past } from './past.ts';

/** Returns the review's number. It is made a fortnight before the term ends, so that the renewal is decided in time. */
export const seedAnnualReview = async (past: Past): Promise<string> => {
  const { store, scope, contract, now, on, sign } = past;
  const deps = { store, now, wake: () => {}, consoleUrl: '' };
  const next = Number(contract.from.slice(0, 4)) + 1;
  const review = await on(350, async () => {
    const submitted = await submitReview(deps, scope, firstYearOf(past).id, {
      downtimeCostPerHour: 2_000_000,
      benefits: [
        {
          what: '药监检查准备',
          amount: 6_000_000,
          assumption: '两次检查，每次少用 3 人 × 5 天，按每人天 2,000 元计。',
        },
      ],
      plan: [
        { what: '为 UDI 上报接口增加积压监控', owner: 'wu-tao', dueOn: `${next}-02-28` },
        { what: '将 P3 工单的首次响应纳入每周例会', owner: 'chen-jie', dueOn: `${next}-03-31` },
      ],
      options: [
        { name: '时限缩短 25% Faster', targetPercent: 75, feeChangePct: 6 },
        { name: '全天候 24×7', roundTheClock: true, feeChangePct: 10 },
      ],
    });
    return applyOutcome(deps, scope, submitted, await sign(approvalOf(submitted)));
  });
  if (!review) throw new Error(`The year of ${contract.id} has not ended`);
  await on(357, async () => {
    const chosen = await answerProposal(deps, scope, review, { option: 2 });
    await applyOutcome(deps, scope, chosen, await sign(approvalOf(chosen)));
  });
  return review.no;
};
