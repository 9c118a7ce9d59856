import { notFound } from '@perennial/domain/errors';
import { roles } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { siteOf } from '../../prevention/monitor/api/index.ts';
import { readinessOf } from './queries/readiness.ts';
import { needs, services } from './rules.ts';

const serviceList = z.array(z.enum(services));

const shared = {
  method: 'get',
  permission: 'register.read',
  description: 'Reads the settings only. The site test shows whether they work.',
  tag: 'Products',
  response: model('Readiness', {
    customer: z.string(),
    contract: z.string().optional().describe('The one in force'),
    services: serviceList.describe('The services that were checked: those that the contract includes'),
    gaps: z.array(
      z.object({
        need: z.enum(needs),
        services: serviceList,
        site: z.string().optional(),
        role: z.enum(roles).optional(),
      }),
    ),
  }),
} as const;

export const routes: Routes = (app, deps) => {
  route(app, {
    ...shared,
    path: '/v1/customers/:id/readiness',
    summary: 'List what is missing before each service can be delivered to a customer',
    handle: async (c, { respond }) => {
      const [{ scope }, customer] = [c.var, c.req.param('id')];
      if (!(await deps.store.registers.get(scope, 'customers', customer)))
        throw notFound(msg('customer.notFound', { customer }));
      return respond({ customer, ...(await readinessOf(deps, scope, customer)) });
    },
  });
  route(app, {
    ...shared,
    path: '/v1/sites/:id/readiness',
    summary: 'List what is missing before each service can be delivered at a site',
    handle: async (c, { respond }) => {
      const site = await siteOf(deps, c.var.scope, c.req.param('id'));
      const { customer } = site;
      return respond({ customer, ...(await readinessOf(deps, c.var.scope, customer, site)) });
    },
  });
};
