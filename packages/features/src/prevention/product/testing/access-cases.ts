/** A product file, and its rows in the tenancy and reason tests. */

import { saveProduct } from '../actions/save.ts';
import { productFile } from '../model.ts';

const product = 'acme-product';

export const seedProduct = ({ store, scopeOf }, name) =>
  saveProduct(
    { store, now: Date.now },
    scopeOf('lead'),
    { file: productFile.parse({ product, name }), text: name },
    { reason: 'test' },
  );

export const tenancyRows = [
  { route: 'GET /v1/products', path: () => '/v1/products', bohai: [403], other: [200] },
  { route: 'GET /v1/products/:id', path: () => `/v1/products/${product}`, bohai: [403], other: [404] },
  { route: 'POST /v1/products', path: () => '/v1/products', call: { body: {} }, bohai: [403], other: [422] },
  { route: 'GET /v1/sites/:id/survey', path: () => '/v1/sites/acme-only/survey', bohai: [403], other: [404] },
  { route: 'POST /v1/sites/:id/test', path: () => '/v1/sites/acme-only/test', bohai: [403], other: [404] },
];

export const reasons = {
  'POST /v1/products': {
    change: async ({ world }) => {
      await seedProduct(world, 'before');
      const file = { raw: JSON.stringify({ product, name: 'after' }), type: 'application/json' };
      return { path: '/v1/products', by: 'lead', stream: `product/${product}`, file };
    },
  },
  'POST /v1/sites/:id/test': { none: 'it changes nothing' },
};
