import { registerId } from '@perennial/domain/customers/register/schema';
import { siteStates } from '@perennial/domain/delivery/upgrade/site/rules';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { withRemovals } from '../queries/removals.ts';
import { findShownUpgrade, findSite, tag } from './find.ts';
import { siteUpgradeDetailSchema, siteUpgradeSchema } from './site-responses.ts';
import { siteView } from './view.ts';

const query = z.strictObject({
  wave: z.coerce.number().int().min(0).max(1_000).optional().describe('0 is the rehearsal'),
  state: z.enum(siteStates).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: registerId.or(z.string().max(400)).optional(),
});

export const siteRoutes: Routes = (app, { store, urls }) => {
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/sites',
    permission: 'upgrade.read',
    summary: 'List an upgrade’s sites by wave',
    tag,
    query,
    response: page(siteUpgradeSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { limit, wave, state, cursor } = readQuery();
      const { no } = await findShownUpgrade(store, scope, c.req.param('no'));
      const { items, nextCursor } = await store.siteUpgrades.list(scope, no, {
        limit,
        ...(wave === undefined ? {} : { wave }),
        ...(state === undefined ? {} : { state }),
        ...(cursor === undefined ? {} : { cursor }),
      });
      return respond({
        items: await Promise.all(
          items.map(async (record) => siteView(await withRemovals(store, record), urls)),
        ),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/sites/:site',
    permission: 'upgrade.read',
    summary: 'Get a site’s upgrade with the full output of each step and check',
    tag,
    response: siteUpgradeDetailSchema,
    handle: async (c, { respond }) => {
      const record = await findSite(store, c.var.scope, c.req.param('no'), c.req.param('site'));
      const evidence = await store.siteUpgrades.evidence(record);
      return respond({ ...siteView(await withRemovals(store, record), urls), evidence });
    },
  });
};
