import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { inBoth } from '../bi/messages.ts';
import { assessmentMessages } from './messages.ts';

export const assessmentEvidence: EvidenceSource = async ({ store, scope, contract }) => {
  const { items } = await store.assessments.list(scope, { contract: contract.id, state: 'delivered' });
  return items.flatMap(({ no, kind, site, siteName, signature }) => {
    const title = inBoth((_, locale) => {
      const t = assessmentMessages(locale);
      return t('evidence', { kind: t(`kind.${kind}`), site: siteName });
    });
    if (!signature) return [];
    return {
      id: `assessment/${no}`,
      service: 'consulting',
      kind: 'assessment',
      basis: 'signed',
      at: signature.at,
      site,
      title,
      link: `/assessments/${no}`,
    };
  });
};

export const evidence: ServiceEvidence = { pieces: assessmentEvidence };
