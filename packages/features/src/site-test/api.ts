import { DomainError } from '@perennial/domain/errors';
import { stateOf, testOutcomes, testStates } from '@perennial/domain/site-test/rules';
import { msg } from '@perennial/messages/message';
import { evidenceFields, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../api-deps.ts';
import { siteOf } from '../monitor/api/index.ts';
import { productOfSite } from '../product/queries/of-site.ts';

const response = model('SiteTest', {
  site: z.string(),
  product: z.object({ id: z.string(), version: z.number() }).optional().describe('Its product file'),
  state: z.enum(testStates).describe('`incomplete`: nothing failed, but not everything was tried'),
  items: z.array(z.object({ id: z.string(), outcome: z.enum(testOutcomes), ...evidenceFields })),
});

export const routes: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/sites/:id/test',
    permission: 'site.test',
    summary: 'Try a site’s connections, privileges, queries and probes',
    description:
      'Changes nothing, and takes at most a minute. Commands that the customer has not signed are not tried.',
    tag: 'Products',
    response,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const site = await siteOf(deps, scope, c.req.param('id'));
      if (!deps.testSite) throw new DomainError('flow.unavailable', msg('service.jobFailed'));
      const product = await productOfSite(deps.store, scope, site);
      const items = await deps.testSite({ tenant: scope.tenant, site: site.id });
      return respond({ site: site.id, product, state: stateOf(items), items });
    },
  });
};
