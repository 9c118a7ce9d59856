export const tenancyRows = [
  { route: 'GET /v1/customers', path: () => '/v1/customers', bohai: [403], other: [200] },
  { route: 'GET /v1/customers/:id', path: () => '/v1/customers/acme', bohai: [403], other: [200, 404] },
];
