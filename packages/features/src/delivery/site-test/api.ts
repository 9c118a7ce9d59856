import { shownItems } from '@perennial/domain/delivery/site-survey/list';
import { itemStates } from '@perennial/domain/delivery/site-survey/model';
import { foundItem } from '@perennial/domain/delivery/site-survey/schema';
import { missingLines, ownObjectLines, unknownLines } from '@perennial/domain/delivery/site-survey/text';
import { stateOf, testOutcomes, testStates } from '@perennial/domain/delivery/site-test/rules';
import { DomainError } from '@perennial/domain/errors';
import { messagesFor, msg } from '@perennial/messages/message';
import { evidenceFields, instant, messagesField, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { siteOf } from '../../prevention/monitor/api/index.ts';
import { productOfSite } from '../../prevention/product/queries/of-site.ts';
import { currentList } from '../../prevention/product/queries/site-coverage.ts';

const response = model('SiteTest', {
  site: z.string(),
  product: z.object({ id: z.string(), version: z.number() }).optional().describe('Its product file'),
  state: z.enum(testStates).describe('`incomplete`: nothing failed, but not everything was tried'),
  items: z.array(z.object({ id: z.string(), outcome: z.enum(testOutcomes), ...evidenceFields })),
});

const surveySchema = model('SiteSurvey', {
  site: z.string(),
  at: instant.optional().describe('Absent if the site has not been surveyed'),
  items: z.array(
    foundItem.extend({
      state: z.enum(itemStates),
      since: instant.optional().describe('When it appeared, unless the first survey had it'),
      isNew: z.boolean().describe('It appeared in the last 30 days'),
      isOwn: z.boolean().optional().describe('A stored object that only this customer has'),
    }),
  ),
  objects: z.number().describe('All stored objects. `items` has only the own, excluded and new ones.'),
  caveats: z.array(z.string()).describe('What the survey could not see'),
  ...messagesField,
});

export const routes: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/sites/:id/survey',
    permission: 'site.survey',
    summary: 'List what was found at a site, and whether upgrades cover it',
    description: 'Each site test and each upgrade renews the survey.',
    tag: 'Products',
    response: surveySchema,
    handle: async (c, { respond }) => {
      const site = await siteOf(deps, c.var.scope, c.req.param('id'));
      const { list } = (await currentList(deps.store, c.var.scope, site)) ?? {};
      if (!list) return respond({ site: site.id, items: [], objects: 0, caveats: [] });
      const lines = [
        ...missingLines(list),
        ...unknownLines(list),
        ...(list.knowsOwnObjects ? [] : ownObjectLines(list)),
      ];
      const caveats = lines.map(({ message }) => message);
      return respond({
        ...list,
        site: site.id,
        items: shownItems(list, deps.now()),
        caveats,
        ...messagesFor(lines),
      });
    },
  });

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
