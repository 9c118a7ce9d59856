import { notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { readReason, reasonQuery } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { savedView } from '../monitor/api/index.ts';
import { sitesOf } from '../monitor/queries/availability.ts';
import { saveProduct } from './actions/save.ts';
import { syncMonitors } from './actions/sync-monitors.ts';
import { readProductBody } from './api/read-file.ts';
import { appliedSchema, productSchema, summarySchema } from './api/responses.ts';
import { productFile } from './model.ts';
import { productsOf } from './queries/of-site.ts';
import type { Product } from './records.ts';
import { productAt } from './rules/site.ts';

const tag = 'Products';
const showQuery = closed({
  version: z.coerce.number().int().min(1).optional().describe('Default: the newest'),
});
const applyQuery = closed({
  ...reasonQuery,
  dryRun: z.stringbool().optional().describe('Validate it, and store nothing'),
  encoding: z.string().max(40).optional().describe('Of the file, if it is not recognised'),
});

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  const viewer = async (scope: Scope) => {
    const [sites, products] = await Promise.all([sitesOf(store, scope), productsOf(store, scope)]);
    return (product: Product) => ({
      ...product,
      name: product.file.name ?? product.id,
      hasCommands: product.file.commands !== undefined,
      sites: sites.filter((site) => productAt([product, ...products], site) === product).map(({ id }) => id),
    });
  };
  route(app, {
    method: 'get',
    path: '/v1/products',
    permission: 'product.read',
    summary: 'List product files',
    tag,
    response: list(summarySchema),
    handle: async (c, { respond }) => {
      const items = (await productsOf(store, c.var.scope)).map(await viewer(c.var.scope));
      return respond({ items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/products/:id',
    record: 'product/:id',
    permission: 'product.read',
    summary: 'Get a product file',
    tag,
    query: showQuery,
    response: productSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const current = await store.products.get(scope, id);
      if (!current) throw notFound(msg('product.notFound', { id }));
      const { version = current.version } = readQuery();
      const found =
        version === current.version ? current : await store.productVersions.get(scope, `${id}@${version}`);
      if (!found) throw notFound(msg('product.versionNotFound', { id, version }));
      return respond((await viewer(scope))({ ...found, id }));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/products',
    record: 'product/*',
    permission: 'product.write',
    summary: 'Save a product file as its next version',
    description:
      'The body is the file, in YAML or JSON. The monitors of its sites are updated. Existing upgrade plans do not change.',
    tag,
    body: productFile,
    query: applyQuery,
    reason: 'if changed',
    statuses: {
      200: 'The version, and the monitors that changed',
      422: 'The file is invalid; each error has its line',
    },
    response: appliedSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { encoding, dryRun } = readQuery();
      const written = await readProductBody(c, encoding);
      const { change, ...product } = await saveProduct(deps, scope, written, {
        dryRun,
        reason: readReason(c),
      });
      const synced = dryRun ? { monitors: [], warnings: [] } : await syncMonitors(store, scope);
      const monitors = synced.monitors.map((one) => ({ ...savedView(deps, one), site: one.site }));
      return respond({ ...(await viewer(scope))(product), ...synced, monitors, change, dryRun });
    },
  });
};
