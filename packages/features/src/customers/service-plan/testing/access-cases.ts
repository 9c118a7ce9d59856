import { standardTerms } from '@perennial/domain/contracts/contract/standard';

const plans = '/v1/service-plans';

export const tenancyRows = [
  {
    route: 'POST /v1/customers',
    path: () => '/v1/customers',
    call: { body: {} },
    bohai: [403],
    other: [422],
  },
  { route: 'GET /v1/service-terms', path: () => '/v1/service-terms', bohai: [403], other: [200] },
  {
    route: 'POST /v1/service-terms/confirm',
    path: () => '/v1/service-terms/confirm',
    call: { body: { contracts: ['nobody-2026'], keep: true } },
    bohai: [403],
    other: [422],
  },
  { route: `GET ${plans}`, path: () => plans, bohai: [403], other: [200] },
  { route: `POST ${plans}`, path: () => plans, call: { body: {} }, bohai: [403], other: [422] },
  {
    route: `POST ${plans}/contracts`,
    path: () => `${plans}/contracts`,
    call: { body: { plan: 'gold', customer: 'nobody', from: '2026-01-01' } },
    bohai: [403],
    other: [422],
  },
  {
    route: `POST ${plans}/apply`,
    path: () => `${plans}/apply`,
    call: { body: { plan: 'gold', dryRun: true } },
    bohai: [403],
    other: [200],
  },
];

const addPlan = async (world) => {
  const id = `plan-${crypto.randomUUID().slice(0, 8)}`;
  const body = { ...standardTerms(), id, name: id };
  await world.as('lead', 'POST', plans, { body });
  return { ...body, reopenWithin: '400h' };
};

export const reasons = {
  'POST /v1/customers': { none: 'it only creates' },
  'POST /v1/service-terms/confirm': { none: 'the vendor states its own terms, and the reason has a default' },
  [`POST ${plans}`]: {
    change: async ({ world }) => {
      const edited = await addPlan(world);
      return {
        path: plans,
        by: 'lead',
        stream: `service-plan/${edited.id}`,
        file: { raw: JSON.stringify(edited), type: 'application/json' },
      };
    },
  },
  [`POST ${plans}/contracts`]: { none: 'it only creates' },
  [`POST ${plans}/apply`]: {
    change: async ({ world }) => {
      const edited = await addPlan(world);
      const { id } = edited;
      await world.as('lead', 'PUT', '/v1/registers/customers', { body: { rows: [{ id, name: id }] } });
      await world.as('lead', 'POST', `${plans}/contracts`, {
        body: { plan: id, customer: id, from: '2026-01-01' },
      });
      await world.as('lead', 'POST', plans, { body: edited, headers: { 'x-reason': 'test' } });
      return { path: `${plans}/apply`, by: 'lead', stream: `contract/${id}-2026`, fields: { plan: id } };
    },
  },
};
