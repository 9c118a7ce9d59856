export const tenancyRows = [
  ['GET', 'amendments'],
  ['POST', 'amendments/request'],
  ['GET', 'papers'],
  ['GET', 'papers/:sha256'],
  ['POST', 'papers'],
  ['POST', 'papers/remove'],
].map(([method, rest]) => ({
  route: `${method} /v1/contracts/:id/${rest}`,
  path: () => `/v1/contracts/acme-secret/${rest}`,
  bohai: [method === 'GET' ? 404 : 403],
  other: [404],
}));

export const reasons = {
  'POST /v1/contracts/:id/amendments/request': { none: 'a signature follows' },
  'POST /v1/contracts/:id/papers': { none: 'it only creates a record' },
  'POST /v1/contracts/:id/papers/remove': {
    change: async ({ world, lead }) => {
      const file = { sha256: crypto.randomUUID(), name: 'scan.pdf' };
      const { no } = await world.store.contractPapers.create(lead, {
        ...file,
        customer: 'acme',
        contract: 'acme-2026',
        version: 1,
        openedAt: 0,
      });
      return {
        path: '/v1/contracts/acme-2026/papers/remove',
        by: 'lead',
        fields: { no },
        stream: `contract-paper/${no}`,
      };
    },
  },
};
