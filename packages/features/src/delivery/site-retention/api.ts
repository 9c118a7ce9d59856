import { siteOf } from '@perennial/feature-kit/http/sites';
import { messagesFor } from '@perennial/messages/message';
import { instant, messagesField, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { inventoryOf } from './queries/inventory.ts';
import { leftoverKinds, leftoverStates } from './rules.ts';

const response = model('SiteRetention', {
  site: z.string(),
  retention: z.object({ days: z.number(), upgrades: z.number() }).optional().describe('Absent if it is off'),
  items: z.array(
    z.object({
      upgrade: z.string(),
      kind: z.enum(leftoverKinds),
      location: z.string(),
      madeAt: instant,
      state: z.enum(leftoverStates),
      until: instant.optional().describe('Set if only its age keeps it'),
      approval: z.string().optional(),
      removedAt: instant.optional(),
    }),
  ),
  problems: z.array(z.string()).describe('Why the last daily run could not remove what is due'),
  ...messagesField,
});

export const routes: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/sites/:id/retention',
    permission: 'site.retention',
    summary: 'List the backups and artifacts that upgrades left at a site, and why each is kept',
    tag: 'Products',
    response,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const site = await siteOf(deps.store, scope, c.req.param('id'));
      const { problems = [] } =
        (site.retention && (await deps.store.siteRetentions.get(scope, site.id))) ?? {};
      return respond({
        site: site.id,
        retention: site.retention,
        items: await inventoryOf(deps, scope, site),
        problems: problems.map(({ message }) => message),
        ...messagesFor(problems),
      });
    },
  });
};
