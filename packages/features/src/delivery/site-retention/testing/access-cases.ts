export const tenancyRows = [
  {
    route: 'GET /v1/sites/:id/retention',
    path: () => '/v1/sites/acme-only/retention',
    bohai: [403],
    other: [404],
  },
];
