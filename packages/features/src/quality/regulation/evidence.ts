import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import {
  type EvidenceSource,
  type ServiceEvidence,
  withoutObligation,
} from '../../platform/evidence/source.ts';

const regulations: EvidenceSource = async ({ store, scope }) =>
  (await store.regulations.list(scope)).items.flatMap(({ id, title, completedAt: at }): Evidence | [] =>
    at === undefined
      ? []
      : {
          id: `regulation/${id}`,
          service: 'compliance',
          basis: 'measured',
          at,
          title,
          link: `/regulations/${id}`,
        },
  );

export const evidence: ServiceEvidence = { pieces: withoutObligation(regulations) };
