/** Rows of the tenancy and reason tests for recalculations, corrections and statements of account. */
const ofContract = (method, rest, bohai) => ({
  route: `${method} /v1/contracts/:id/${rest}`,
  path: () => `/v1/contracts/acme-secret/${rest}`,
  bohai: [bohai],
  other: [404],
});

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
  {
    route: 'GET /v1/contract-years/:id/export',
    path: ({ records }) => `/v1/contract-years/${records['/v1/contract-years/:id']}/export`,
    bohai: [403],
    other: [404],
  },
];

export const reasons = {
  'POST /v1/contracts/:id/statement': { none: 'a signature follows' },
  'POST /v1/contracts/:id/payments': { none: 'it only creates a record' },
  'POST /v1/contracts/:id/payments/reverse': {
    change: async ({ world, lead }) => {
      const { no } = await world.store.payments.create(lead, {
        customer: 'acme',
        contract: 'acme-2026',
        amount: 1,
        paidOn: '2026-01-02',
        reference: crypto.randomUUID(),
        openedAt: 0,
      });
      return {
        path: '/v1/contracts/acme-2026/payments/reverse',
        by: 'lead',
        fields: { no },
        stream: `payment/${no}`,
      };
    },
  },
  'POST /v1/contracts/:id/recalculations/request': { none: 'a signature follows' },
  'POST /v1/contracts/:id/corrections': { none: 'it only creates a report, which states its reason' },
};
