import { personRow } from '@perennial/domain/customers/register/schema';

const route = '/v1/customers/:id/people';
const people = '/v1/customers/acme/people';

export const tenancyRows = [
  { route: 'GET /v1/customers', path: () => '/v1/customers', bohai: [403], other: [200] },
  { route: 'GET /v1/customers/:id', path: () => '/v1/customers/acme', bohai: [403], other: [200, 404] },
  { route: `GET ${route}`, path: () => people, bohai: [403], other: [200, 404] },
  {
    route: `POST ${route}`,
    path: () => '/v1/customers/nobody/people',
    call: { body: { name: 'Clerk' } },
    bohai: [403],
    other: [404],
  },
  ...['', '/remove'].map((step) => ({
    route: `POST ${route}/:person${step}`,
    path: () => `${people}/nobody${step}`,
    call: { body: { reason: 'test' } },
    bohai: [403],
    other: [404],
  })),
];

const changeOf = (step, fields) => ({
  change: async ({ world }) => {
    const id = `clerk-${crypto.randomUUID()}`;
    await world.store.registers.put(
      world.scopeOf('lead'),
      'people',
      [personRow.parse({ id, name: id, customer: 'acme' })],
      undefined,
    );
    return { path: `${people}/${id}${step}`, by: 'lead', stream: `people/${id}`, fields };
  },
});

export const reasons = {
  [`POST ${route}`]: { none: 'it only adds a person' },
  [`POST ${route}/:person`]: changeOf('', { phone: '101' }),
  [`POST ${route}/:person/remove`]: changeOf('/remove', {}),
};
