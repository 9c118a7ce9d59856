/** Acme's revalidation, and its rows in the tenancy and reason tests. */
import { aSpec } from './facts.ts';
import { storedRevalidation } from './stored.ts';

export const seed = async ({ store, scopeOf, clock }, word) => {
  const { no } = await storedRevalidation(
    store,
    scopeOf('lead'),
    'acme-only',
    { requirements: [aSpec(word, 'high')] },
    clock.now,
  );
  return { '/v1/revalidations/:no': no };
};

const row = (method, step, bohai) => ({
  route: `${method} /v1/revalidations/:no${step}`,
  path: ({ records }) =>
    `/v1/revalidations/${records['/v1/revalidations/:no']}${step.replace(':sha256', 'a'.repeat(64))}`,
  bohai: [bohai],
  other: [404],
  ...(method === 'POST' && { call: { body: {} } }),
});

export const tenancyRows = [
  { route: 'GET /v1/revalidations', path: () => '/v1/revalidations', bohai: [200], other: [200] },
  row('GET', '', 404),
  row('GET', '/attachments/:sha256', 404),
  row('POST', '/results', 404),
  ...['/outcomes', '/repeat', '/submit'].map((step) => row('POST', step, 403)),
];

export const reasons = {
  'POST /v1/revalidations/:no/results': { none: 'it only adds a result' },
  'POST /v1/revalidations/:no/repeat': { none: 'it only adds results' },
  'POST /v1/revalidations/:no/outcomes': { none: 'the outcome is the reason' },
  'POST /v1/revalidations/:no/submit': { none: 'a signature follows' },
};
