import { reportOf } from '@perennial/domain/annual-review/rules';
import type { Evidence } from '@perennial/domain/contract-year/rules';
import { instantOn } from '@perennial/domain/contract-year/years';
import { annualMessages } from '@perennial/messages/annual-review';
import type { EvidenceSource } from '../contract-year/evidence/source.ts';

/** A signed review, and the customer's decision on its proposal. */
export const annualReviewEvidence: EvidenceSource = async ({ store, scope, contract }) =>
  (await store.annualReviews.list(scope, { contract: contract.id })).items.flatMap((review) => {
    const { no, state, signers, decidedAt } = review;
    if (signers.length === 0) return [];
    const about = instantOn(contract.timeZone, reportOf(review).year.to);
    const piece = (
      kind: 'annual-review' | 'renewal',
      at: number,
      code: 'signed' | 'accepted' | 'declined',
    ): Evidence => ({
      ...{ id: `${kind}/${no}`, service: 'improvement', kind, at, about, link: `/annual-reviews/${no}` },
      basis: code === 'declined' ? 'recorded' : 'signed',
      title: {
        zh: annualMessages('zh-CN')(`evidence.${code}`, { no }),
        en: annualMessages('en')(`evidence.${code}`, { no }),
      },
    });
    const signed = piece('annual-review', Math.max(...signers.map(({ at }) => at)), 'signed');
    return decidedAt === undefined
      ? [signed]
      : [signed, piece('renewal', decidedAt, state === 'accepted' ? 'accepted' : 'declined')];
  });
