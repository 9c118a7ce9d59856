import { instantOn } from '@perennial/domain/time/dates';
import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { countsAs } from './categories.ts';

const pieces: EvidenceSource = async ({ store, scope, contract: { id, timeZone } }) =>
  (await store.outsideWork.list(scope, { contract: id, isRemoved: false })).items.map(
    ({ no, title, category, on }) => ({
      id: `outside-work/${no}`,
      ...countsAs(category),
      basis: 'entered',
      at: instantOn(timeZone, on),
      title: { zh: title, en: title },
      link: `/contracts/${id}`,
    }),
  );

export const evidence: ServiceEvidence = { pieces };
