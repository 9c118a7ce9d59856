const path = () => '/v1/contracts/acme-secret/opening';

export const tenancyRows = [
  { route: 'GET /v1/contracts/:id/opening', path, bohai: [404], other: [404] },
  { route: 'PUT /v1/contracts/:id/opening', path, bohai: [403], other: [404] },
];

export const reasons = {
  'PUT /v1/contracts/:id/opening': {
    change: async ({ world, lead }) => {
      await world.store.openings.put(lead, 'acme-2026', { paid: 1 });
      return {
        path: '/v1/contracts/acme-2026/opening',
        by: 'lead',
        fields: { paid: 2 },
        stream: 'opening/acme-2026',
      };
    },
  },
};
