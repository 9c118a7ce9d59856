/** Rows of the tenancy and reason tests for recalculations, corrections and statements of account. */
const ofContract = (method, rest, bohai) => ({
  route: `${method} /v1/contracts/:id/${rest}`,
  path: () => `/v1/contracts/acme-secret/${rest}`,
  bohai: [bohai],
  other: [404],
});

const customerWrites = ['payments', 'payments/allocate', 'payments/reverse'];

export const tenancyRows = [
  ofContract('GET', 'recalculations', 404),
  ofContract('POST', 'recalculations/request', 403),
  ofContract('GET', 'signed-reports', 404),
  ofContract('POST', 'corrections', 403),
  ofContract('GET', 'statement', 404),
  ofContract('POST', 'statement', 403),
  ofContract('GET', 'payments', 404),
  ofContract('POST', 'payments', 403),
  ofContract('POST', 'payments/reverse', 403),
  ofContract('GET', 'account-items', 404),
  ofContract('POST', 'account-items', 403),
  ofContract('POST', 'account-items/reverse', 403),
  ofContract('POST', 'confirm-debt', 403),
  ...['account', 'ledger', 'payments'].map((rest) => ({
    route: `GET /v1/customers/:id/${rest}`,
    path: () => `/v1/customers/acme/${rest}`,
    bohai: [404],
    other: [200, 404],
  })),
  ...customerWrites.map((rest) => ({
    route: `POST /v1/customers/:id/${rest}`,
    path: () => `/v1/customers/acme/${rest}`,
    call: { body: {} },
    bohai: [403],
    other: [404, 422],
  })),
  { route: 'GET /v1/payee', path: () => '/v1/payee', bohai: [200], other: [200] },
  { route: 'POST /v1/payee', path: () => '/v1/payee', call: { body: {} }, bohai: [403], other: [422] },
  { route: 'GET /v1/receivables', path: () => '/v1/receivables', bohai: [403], other: [200] },
  {
    route: 'GET /v1/contract-years/:id/export',
    path: ({ records }) => `/v1/contract-years/${records['/v1/contract-years/:id']}/export`,
    bohai: [403],
    other: [404],
  },
];

const reversal = (collection, type, fields) => ({
  change: async ({ world, lead }) => {
    const { no } = await world.store[collection].create(lead, {
      ...fields,
      customer: 'acme',
      contract: 'acme-2026',
      amount: 1,
      reference: crypto.randomUUID(),
      openedAt: 0,
    });
    return {
      path: `/v1/contracts/acme-2026/${type}s/reverse`,
      by: 'lead',
      fields: { no },
      stream: `${type}/${no}`,
    };
  },
});

export const reasons = {
  ...Object.fromEntries(
    [
      ...customerWrites.map((rest) => `POST /v1/customers/:id/${rest}`),
      'POST /v1/payee',
      'POST /v1/visits/:id/price',
      'POST /v1/training-sessions/:no/price',
      'POST /v1/held-trainings/:no/price',
    ].map((route) => [route, { none: 'the vendor’s own books' }]),
  ),
  'POST /v1/contracts/:id/statement': { none: 'a signature follows' },
  'POST /v1/contracts/:id/payments': { none: 'it only creates a record' },
  'POST /v1/contracts/:id/payments/reverse': reversal('payments', 'payment', {
    paidOn: '2026-01-02',
    allocation: [],
  }),
  'POST /v1/contracts/:id/account-items': { none: 'it only creates a record' },
  'POST /v1/contracts/:id/account-items/reverse': reversal('accountItems', 'account-item', {
    kind: 'charge',
    date: '2026-01-02',
  }),
  'POST /v1/contracts/:id/confirm-debt': { none: 'it only creates a record' },
  'POST /v1/contracts/:id/recalculations/request': { none: 'a signature follows' },
  'POST /v1/contracts/:id/corrections': { none: 'it only creates a report, which states its reason' },
};
