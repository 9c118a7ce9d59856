import { customerRow } from '@perennial/domain/customers/register/schema';

const release = '/v1/held-customers/release';

export const tenancyRows = [
  { route: 'GET /v1/held-customers', path: () => '/v1/held-customers', bohai: [403], other: [200] },
  {
    route: `POST ${release}`,
    path: () => release,
    call: { body: { customers: 'all', reason: 'test' } },
    bohai: [403],
    other: [200],
  },
];

export const reasons = {
  [`POST ${release}`]: {
    change: async ({ world }) => {
      const id = `held-${crypto.randomUUID()}`;
      await world.store.registers.put(
        world.scopeOf('lead'),
        'customers',
        [customerRow.parse({ id, name: id, notificationsHeld: true })],
        undefined,
      );
      return { path: release, by: 'lead', stream: `customers/${id}`, fields: { customers: [id] } };
    },
  },
};
