import type { Prevention } from '@perennial/domain/contracts/quarterly-report/prevention/rules';
import { underOneContract } from '../../platform/evidence/one-contract.ts';
import {
  type EvidenceSource,
  type FiguresQuery,
  type ServiceEvidence,
  untranslated,
  withoutObligation,
} from '../../platform/evidence/source.ts';

const customizations: EvidenceSource = async ({ store, scope }) =>
  (await store.customizations.list(scope, { state: 'accepted' })).items.map(
    ({ no, title, site, delivery, openedAt, acceptedAt = openedAt }) => ({
      id: `customization/${no}`,
      service: 'customization',
      basis: delivery?.agreed ? 'entered' : 'signed',
      at: acceptedAt,
      site,
      title: untranslated(no, title),
      link: `/customizations/${no}`,
    }),
  );

const figures = async ({ store, scope, contract, from, to }: FiguresQuery): Promise<Prevention> => {
  const { items } = await store.customizations.list(scope, { state: 'accepted' });
  const cover = await store.contracts.siteCover(scope, contract);
  const accepted = items.filter(
    ({ site, acceptedAt = Infinity }) => from <= acceptedAt && acceptedAt < to && cover.has(site, acceptedAt),
  );
  return {
    customizations: accepted.length,
    customizationMs: accepted.reduce((ms, { delivery }) => ms + (delivery?.hours ?? 0) * 3_600_000, 0),
  };
};

export const evidence: ServiceEvidence = {
  pieces: withoutObligation(underOneContract(customizations)),
  figures,
};
