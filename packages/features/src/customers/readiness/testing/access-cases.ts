export const tenancyRows = [
  {
    route: 'GET /v1/customers/:id/readiness',
    path: () => '/v1/customers/acme/readiness',
    bohai: [403],
    other: [200, 404],
  },
  {
    route: 'GET /v1/sites/:id/readiness',
    path: () => '/v1/sites/acme-only/readiness',
    bohai: [403],
    other: [404],
  },
];
