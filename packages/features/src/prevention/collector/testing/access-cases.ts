const path = ({ no }) => `/v1/tickets/${no}/evidence`;

export const tenancyRows = [
  { route: 'GET /v1/tickets/:no/evidence', path, bohai: [404], other: [404] },
  { route: 'POST /v1/tickets/:no/evidence', path, bohai: [403], other: [404] },
  {
    route: 'GET /v1/tickets/:no/evidence/:id/output',
    path: (seeded) => `${path(seeded)}/acme-only.1/output`,
    bohai: [403],
    other: [404],
  },
];

export const reasons = { 'POST /v1/tickets/:no/evidence': { none: 'it only reads at the site' } };
