import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import type { Prevention } from '@perennial/domain/contracts/quarterly-report/prevention/rules';
import { spanOf } from '@perennial/domain/time/dates';
import { inBoth } from '@perennial/messages/customers/contract-year';
import { monthsIn } from '../../platform/evidence/months.ts';
import type { EvidenceSource, FiguresQuery, ServiceEvidence } from '../../platform/evidence/source.ts';
import { contractAvailability } from './queries/availability.ts';
import { monitoringFigures } from './queries/figures.ts';

const availabilityEvidence: EvidenceSource = async (query) => {
  const { store, scope, contract, asOf, kindsOnly, deliveriesOnly } = query;
  const months = (kindsOnly || deliveriesOnly ? [] : monthsIn(query)).map(
    async (month): Promise<Evidence[]> => {
      const { startsAt: from, endsAt: to } = spanOf(contract.timeZone, month);
      const { sites, percent, coverage } = await contractAvailability(
        store,
        scope,
        contract,
        { from, to },
        asOf,
      );
      if (percent === undefined || !isConclusive(coverage)) return [];
      return [
        {
          id: `availability/${month.from}`,
          service: 'operations',
          basis: 'measured',
          at: Math.min(to - 1, asOf),
          title: inBoth((t) =>
            t('evidence.availability', {
              percent,
              sites: sites.length,
              share: Math.floor((coverage.measured * 100) / coverage.whole),
            }),
          ),
          link: `/prevention?tab=availability&period=${month.from}..${month.to}`,
        },
      ];
    },
  );
  return (await Promise.all(months)).flat();
};

const figures = async ({ store, scope, contract, from, to }: FiguresQuery): Promise<Prevention> => {
  const { availabilityPct, coverage, ...monitoring } = await monitoringFigures(
    store,
    scope,
    contract,
    { from, to },
    to,
  );
  if (availabilityPct !== null) return { coverage, availabilityPct, ...monitoring };
  // A target that nothing has measured is reported as that.
  const { outages, interfaceFailures } = monitoring;
  return { ...(contract.availability && { coverage }), ...(outages > 0 && { outages }), interfaceFailures };
};

export const evidence: ServiceEvidence = { pieces: availabilityEvidence, figures };
