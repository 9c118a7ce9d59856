/** The contract year's evidence from sessions, controlled documents and surveys. */

import { type CustomerWork, underOneContract } from '../../platform/evidence/one-contract.ts';
import type { EvidenceQuery, ServiceEvidence } from '../../platform/evidence/source.ts';
import { both } from './messages.ts';

/** A session counts once somebody has attended and been assessed. */
export const trainingEvidence = async ({
  store,
  scope,
  contract: { customer },
}: EvidenceQuery): Promise<CustomerWork[]> =>
  (await store.trainingSessions.list(scope, { state: 'held', customer })).items.flatMap(
    ({ no, title, startsAt, closed, attendees, contract, ticket }): CustomerWork | [] => {
      const attended = attendees.filter((one) => one.attended).length;
      const passed = attendees.filter(({ record }) => record).length;
      if (!closed || attended === 0) return [];
      return {
        id: `training-session/${no}`,
        service: 'training',
        kind: 'training',
        basis: 'measured',
        at: closed.at,
        about: startsAt,
        link: `/training/sessions/${no}`,
        contract,
        ticket,
        title: both((t) => t('evidence.session', { title, attended, passed })),
      };
    },
  );

const heldEvidence = async ({
  store,
  scope,
  contract: { customer },
}: EvidenceQuery): Promise<CustomerWork[]> =>
  (await store.heldTrainings.list(scope, { state: 'held', customer })).items.map(
    ({ no, title, countsAt, openedAt, attendees }) => ({
      id: `held-training/${no}`,
      service: 'training',
      kind: 'training',
      basis: 'entered',
      at: openedAt,
      about: countsAt,
      link: `/training?tab=sessions&customer=${customer}`,
      title: both((t) => t('evidence.held', { title, attended: attendees.length })),
    }),
  );

export const evidence: ServiceEvidence = {
  pieces: underOneContract(async (query) =>
    (await Promise.all([trainingEvidence(query), heldEvidence(query)])).flat(),
  ),
};
