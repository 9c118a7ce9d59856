/** A check set of Acme's site, and its rows in the tenancy and reason tests. */
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';

export const seedCheckSet = async ({ store, scopeOf }, word) => {
  const checks = [
    { id: 'monitor/one', name: word, probe: { how: 'command', script: word, timeoutMs: 1_000 } },
  ];
  const site = { id: 'acme-only', customer: 'acme' };
  return (await store.checkSets.propose(scopeOf('lead'), site, canonicalText({ site: site.id, checks }))).no;
};

const path = () => '/v1/sites/acme-only/check-sets';

export const tenancyRows = [
  { route: 'GET /v1/sites/:id/check-sets', path, bohai: [404], other: [404] },
  { route: 'POST /v1/sites/:id/check-sets', path, bohai: [403], other: [404] },
  {
    route: 'GET /v1/check-sets/:no',
    path: ({ checkSet }) => `/v1/check-sets/${checkSet}`,
    bohai: [404],
    other: [404],
  },
];

export const reasons = { 'POST /v1/sites/:id/check-sets': { none: 'it only asks for a signature' } };
