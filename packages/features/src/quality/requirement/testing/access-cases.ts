/** A requirement of Acme's own, and the module's rows in the tenancy and reason tests. */
import { freshName } from '@perennial/testkit/stack/fresh';
import { requirementId } from '../rules/key.ts';

const product = 'erp';
const aSpec = (over) => ({
  key: freshName('R').slice(-30),
  title: 'Lots',
  module: 'stock',
  risk: 'low',
  ...over,
});
const add = async (world, spec) =>
  (await world.as('lead', 'POST', '/v1/requirements', { body: { product, ...spec } })).json.items[0].id;

const own = { key: 'ACME-1', customer: 'acme' };
const ownPath = `/v1/requirements/${requirementId(product, own)}`;

export const seed = async (world, word) => ({
  '/v1/requirements/:id': await add(world, aSpec({ ...own, title: word })),
});

const call = { body: {} };
const junit = () => '/v1/releases/erp@1.0.0/junit';

export const tenancyRows = [
  { route: 'GET /v1/requirements', path: () => '/v1/requirements?customer=acme', bohai: [200], other: [200] },
  { route: 'GET /v1/requirements/:id', path: () => ownPath, bohai: [404], other: [404] },
  ...['edit', 'retire', 'reopen'].map((action) => ({
    route: `POST /v1/requirements/:id/${action}`,
    path: () => `${ownPath}/${action}`,
    call,
    bohai: [404],
    other: [404],
  })),
  ...[
    'POST /v1/requirements',
    'POST /v1/requirements/import',
    'POST /v1/requirements/adopt',
    'PUT /v1/intended-uses',
  ].map((route) => ({ route, path: () => route.split(' ')[1], call, bohai: [422], other: [422] })),
  { route: 'GET /v1/releases/:id/junit', path: junit, bohai: [200], other: [404] },
  { route: 'POST /v1/releases/:id/junit', path: junit, call, bohai: [403], other: [404] },
];

const step = (action, fields) => ({
  change: async ({ world }) => {
    const id = await add(world, aSpec());
    if (action === 'reopen')
      await world.as('lead', 'POST', `/v1/requirements/${id}/retire`, { body: { reason: 'old' } });
    return { path: `/v1/requirements/${id}/${action}`, by: 'lead', fields, stream: `requirement/${id}` };
  },
});

const adds = { none: 'it only adds records' };

export const reasons = {
  'POST /v1/requirements': adds,
  'POST /v1/requirements/adopt': adds,
  'POST /v1/releases/:id/junit': adds,
  'POST /v1/requirements/:id/edit': step('edit', { risk: 'high' }),
  'POST /v1/requirements/:id/retire': step('retire', {}),
  'POST /v1/requirements/:id/reopen': step('reopen', {}),
  'POST /v1/requirements/import': {
    change: async ({ world }) => {
      const spec = aSpec();
      const file = {
        raw: JSON.stringify({ product, requirements: [{ ...spec, risk: 'high' }] }),
        type: 'application/json',
      };
      return {
        path: '/v1/requirements/import',
        by: 'lead',
        file,
        stream: `requirement/${await add(world, spec)}`,
      };
    },
  },
  'PUT /v1/intended-uses': {
    change: async ({ world }) => {
      await world.as('lead', 'PUT', '/v1/intended-uses', {
        body: { product, text: 'before', reason: 'test' },
      });
      return {
        path: '/v1/intended-uses',
        by: 'lead',
        fields: { product, text: 'after' },
        stream: `intended-use/${product}`,
      };
    },
  },
};
