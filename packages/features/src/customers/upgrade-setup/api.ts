import { localize } from '@perennial/messages/localize';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { findRelease } from '../../delivery/release/api/index.ts';
import { draftUpgrade } from './queries/draft.ts';
import { setupOf } from './queries/setup.ts';
import { draftSchema, setupSchema } from './responses.ts';

const tag = 'Upgrades';

export const routes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/upgrade-setup',
    permission: 'register.read',
    summary: 'List the steps to a first upgrade, and which of them are done',
    tag,
    response: setupSchema,
    handle: async (c, { respond }) => respond(await setupOf(store, c.var.scope, now())),
  });
  route(app, {
    method: 'get',
    path: '/v1/releases/:id/upgrade-draft',
    permission: 'upgrade.plan',
    summary: 'Draft the plan that installs a release',
    description: 'Reuses the product’s last plan. Nothing is stored.',
    tag,
    query: z.strictObject({
      sites: z
        .string()
        .optional()
        .describe('IDs, separated by commas. Default: every site that can take the release'),
    }),
    statuses: { 200: 'The draft', 422: 'No site can take the release, or there is nowhere to rehearse it' },
    response: draftSchema,
    handle: async (c, { readQuery, respond }) => {
      const [{ scope }, locale] = [c.var, localeOf(c)];
      const release = await findRelease(store, scope, c.req.param('id'));
      const sites = readQuery().sites?.split(',');
      const { leftOut, ...draft } = await draftUpgrade(store, scope, { release, sites, locale, now: now() });
      return respond({
        ...draft,
        leftOut: [...leftOut].map(([site, why]) => ({ site, why: localize(why, locale, surfaceOf(c)) })),
      });
    },
  });
};
