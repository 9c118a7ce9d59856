import { productId, registerId } from '@perennial/domain/customers/register/id';
import { notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { isVisibleTo, visibleRequirements } from '../queries/in-force.ts';
import { knownModules, knownProducts } from '../queries/known.ts';
import type { Requirement } from '../records.ts';
import { listSchema, requirementSchema, tag } from './responses.ts';
import { requirementView } from './view.ts';

export const findRequirement = async (store: Store, scope: Scope, id: string): Promise<Requirement> => {
  const found = await store.requirements.get(vendorOf(scope), id);
  if (!found || !isVisibleTo(scope, found)) throw notFound(msg('requirement.notFound', { id }));
  return found;
};

export const readRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/requirements',
    permission: 'requirement.read',
    summary: 'List requirements and intended uses',
    tag,
    query: closed({
      product: productId.optional(),
      customer: registerId.optional().describe('Only those that apply to this customer'),
      retired: z.stringbool().optional().describe('Includes retired ones'),
    }),
    response: listSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { product, customer, retired } = readQuery();
      const [all, products, modules, uses] = await Promise.all([
        visibleRequirements(store, scope, { product }),
        knownProducts(store, scope),
        knownModules(store, scope),
        store.intendedUses.list(vendorOf(scope), { product }),
      ]);
      const applies = (one: { customer?: string }): boolean =>
        isVisibleTo(scope, one) && isVisibleTo({ customer }, one);
      return respond({
        items: all
          .filter((one) => applies(one) && (retired || !one.retired))
          .map((one) => requirementView(scope, one)),
        products,
        modules,
        intendedUses: uses.items
          .filter(applies)
          .flatMap(({ text, ...use }) => (text ? { ...use, text } : [])),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/requirements/:id',
    record: 'requirement/:id',
    permission: 'requirement.read',
    summary: 'Get a requirement',
    tag,
    response: requirementSchema,
    handle: async (c, { respond }) =>
      respond(requirementView(c.var.scope, await findRequirement(store, c.var.scope, c.req.param('id')))),
  });
};
