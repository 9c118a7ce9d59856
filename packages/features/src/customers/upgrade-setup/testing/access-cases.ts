export const tenancyRows = [
  { route: 'GET /v1/upgrade-setup', path: () => '/v1/upgrade-setup', bohai: [403], other: [200] },
  {
    route: 'GET /v1/releases/:id/upgrade-draft',
    path: () => '/v1/releases/erp@1.0.0/upgrade-draft',
    bohai: [403],
    other: [404],
  },
];
