import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { instantOn } from '@perennial/domain/time/dates';
import { successorOf } from '@perennial/store/contracts/contract/successor';
import type { EvidenceQuery, EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { annualMessages } from './messages.ts';
import { type AnnualReview, reportOf } from './rules.ts';

const piecesOf = async (
  { store, scope, contract }: EvidenceQuery,
  review: AnnualReview,
): Promise<Evidence[]> => {
  const { no, state, signers, decidedAt, draft } = review;
  if (signers.length === 0) return [];
  const { year, renewal } = reportOf(review);
  const next =
    draft && !renewal.isAmendment
      ? successorOf(contract, await store.contracts.list(scope), draft.id)
      : undefined;
  const piece = (
    kind: 'annual-review' | 'renewal',
    at: number,
    code: 'signed' | 'accepted' | 'applied' | 'declined',
  ): Evidence => {
    const words = { no, contract: next?.id ?? '' };
    return {
      id: `${kind}/${no}`,
      service: 'improvement',
      // A signed renewal stays open until its contract is applied.
      kind: code === 'accepted' ? undefined : kind,
      at,
      about: instantOn(contract.timeZone, year.to),
      link: `/annual-reviews/${no}`,
      basis: code === 'declined' ? 'recorded' : 'signed',
      title: {
        zh: annualMessages('zh-CN')(`evidence.${code}`, words),
        en: annualMessages('en')(`evidence.${code}`, words),
      },
    };
  };
  const signed = piece('annual-review', Math.max(...signers.map(({ at }) => at)), 'signed');
  if (decidedAt === undefined) return [signed];
  const [first] = next ? await store.contracts.versions(scope, next.id) : [];
  if (first) return [signed, piece('renewal', Math.max(decidedAt, first.createdAt), 'applied')];
  return [signed, piece('renewal', decidedAt, state === 'accepted' ? 'accepted' : 'declined')];
};

/** A signed review, and the customer's decision on its proposal. */
const annualReviewEvidence: EvidenceSource = async (query) => {
  const { items } = await query.store.annualReviews.list(query.scope, { contract: query.contract.id });
  return (await Promise.all(items.map((review) => piecesOf(query, review)))).flat();
};

export const evidence: ServiceEvidence = { pieces: annualReviewEvidence };
