/** Acme's annual review, and its rows in the tenancy and reason tests. */
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';

const text = canonicalText({
  isFinal: true,
  currency: 'CNY',
  year: { from: '2025-01-01', to: '2025-12-31' },
  attainment: [],
  services: [],
  whole: { credits: 0, availabilityPct: null },
  value: { costs: [] },
  renewal: { from: '2026-01-01', to: '2026-12-31', isAmendment: false, options: [{ pct: null, credits: 0 }] },
});

const anAnnualReview = ({ store, scopeOf, clock }, contract, more = {}) =>
  store.annualReviews.create(scopeOf('lead'), {
    customer: 'acme',
    contract,
    year: `${contract}.2025`,
    state: 'signed',
    signers: [],
    input: {},
    text,
    hash: 'a'.repeat(64),
    openedAt: clock.now,
    ...more,
  });

const ofReview = (method, step, bohai, body?) => ({
  route: `${method} /v1/annual-reviews/:no${step}`,
  path: ({ records }) => `/v1/annual-reviews/${records['/v1/annual-reviews/:no']}${step}`,
  bohai: [bohai],
  other: [404],
  ...(body && { call: { body } }),
});

export const seed = async (world, word) => ({
  '/v1/annual-reviews/:no': (await anAnnualReview(world, 'acme-secret', { remark: word, hasNoOffer: true }))
    .no,
});

export const tenancyRows = [
  { route: 'GET /v1/annual-reviews', path: () => '/v1/annual-reviews', bohai: [200], other: [200] },
  ...Object.entries({ 'annual-reviews': 403, 'what-if': 404 }).map(([step, bohai]) => ({
    route: `POST /v1/contract-years/:id/${step}`,
    bohai: [bohai],
    other: [404],
    call: { body: {} },
    path: ({ records }) => `/v1/contract-years/${records['/v1/contract-years/:id']}/${step}`,
  })),
  ofReview('GET', '', 404),
  ofReview('GET', '/draft', 403),
  ofReview('POST', '/accept', 403, {}),
  ofReview('POST', '/decline', 403, { reason: 'no' }),
];

export const reasons = {
  'POST /v1/contract-years/:id/what-if': { none: 'it stores nothing' },
  'POST /v1/contract-years/:id/annual-reviews': { none: 'it only creates a record' },
  'POST /v1/annual-reviews/:no/accept': { none: 'a signature follows' },
  'POST /v1/annual-reviews/:no/decline': {
    change: async ({ world }) => {
      const { no } = await anAnnualReview(world, crypto.randomUUID());
      return {
        path: `/v1/annual-reviews/${no}/decline`,
        by: 'lead',
        fields: {},
        stream: `annual-review/${no}`,
      };
    },
  },
};
