import { isConclusive, itemCoverage } from '@perennial/domain/contracts/coverage/rules';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { inBoth } from '@perennial/messages/customers/contract-year';
import { underOneContract } from '../../platform/evidence/one-contract.ts';
import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';

const securityReviewEvidence: EvidenceSource = async ({ store, scope }) => {
  const { items } = await store.securityReviews.list(scope, { state: 'signed' });
  return items.flatMap(({ no, site, openedAt, signedAt, checks }): Evidence | [] =>
    signedAt === undefined
      ? []
      : {
          id: `security-review/${no}`,
          service: 'security',
          kind: isConclusive(itemCoverage(checks)) ? 'security-review' : undefined,
          basis: 'signed',
          at: signedAt,
          about: openedAt,
          site,
          link: `/prevention?tab=reviews&id=${no}`,
          title: inBoth((t) => t('evidence.securityReview', { no, site, ...itemCoverage(checks) })),
        },
  );
};

export const evidence: ServiceEvidence = { pieces: underOneContract(securityReviewEvidence) };
