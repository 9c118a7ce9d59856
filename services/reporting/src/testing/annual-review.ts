import { costBenefit } from '@perennial/features/customers/annual-review/rules/value';

const year = { id: 'acme-2026.2026', from: '2026-01-01', to: '2026-12-31' };
const replay = { due: 0, met: 0, pct: null, credits: 0, attainment: [] };

/** A year in which nothing happened. */
export const anAnnualReport = {
  v: 1,
  year,
  until: 0,
  isFinal: true,
  demo: false,
  currency: 'CNY',
  names: {},
  contract: { id: 'acme-2026', version: 1, customer: 'acme', timeZone: 'Asia/Shanghai' },
  services: [],
  quarters: [],
  attainment: [],
  problems: [],
  counterparts: [],
  actions: [],
  plan: [],
  whole: { name: '2026', figures: [], availabilityPct: null, unknownMs: 0, credits: 0 },
  satisfaction: { invited: 0, answered: 0, responsePct: null, mean: null, surveys: [] },
  value: costBenefit({ year, credits: 0, services: [] }, { benefits: [] }),
  renewal: {
    from: '2027-01-01',
    to: '2027-12-31',
    actual: replay,
    options: [{ ...replay, targets: [], feeChangePct: 0 }],
  },
};
