import { lastEndedPeriod } from '@perennial/domain/contracts/contract/periods';
import { type Evidence, serviceOfKind } from '@perennial/domain/contracts/obligation/rules';
import { addDays, instantOn } from '@perennial/domain/time/dates';
import { inBoth } from '@perennial/messages/customers/contract-year';
import type { EvidenceSource } from './source.ts';

export const openingEvidence: EvidenceSource = async ({ store, scope, contract }) =>
  ((await store.openings.get(scope, contract.id))?.delivered ?? []).map(
    ({ kind, on, site }): Evidence => ({
      id: `opening/${[kind, site, on].filter(Boolean).join('.')}`,
      service: serviceOfKind[kind],
      kind,
      site,
      basis: 'entered',
      at: instantOn(contract.timeZone, on),
      // A report is delivered after the quarter that it is about.
      about:
        kind === 'quarterly-report'
          ? lastEndedPeriod(contract, 'quarter', instantOn(contract.timeZone, addDays(on, 1)))?.startsAt
          : undefined,
      title: inBoth((t) => t(`kind.${kind}`)),
      link: `/contracts/${contract.id}`,
    }),
  );
