export const tenancyRows = [
  { route: 'GET /v1/lookup', path: () => '/v1/lookup?q=acme', bohai: [200], other: [200] },
];
