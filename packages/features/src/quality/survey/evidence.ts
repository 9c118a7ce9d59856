import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { both } from '../training/messages.ts';

/** A survey counts from its first answer. */
const surveyEvidence: EvidenceSource = async ({ store, scope, contract }) =>
  (await store.surveys.list(scope, { contract: contract.id })).items.flatMap(
    ({ no, kind, openedAt, invitations }): Evidence | [] => {
      const at = Math.min(...invitations.flatMap(({ answer }) => answer?.at ?? []));
      if (at === Infinity) return [];
      return {
        id: `survey/${no}`,
        service: 'improvement',
        kind: 'survey',
        basis: 'measured',
        at,
        about: openedAt,
        title: both((t) => t(`evidence.${kind}`, { no })),
        link: `/surveys/${no}`,
      };
    },
  );

export const evidence: ServiceEvidence = { pieces: surveyEvidence };
