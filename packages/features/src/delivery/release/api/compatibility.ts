import { registerId } from '@perennial/domain/customers/register/schema';
import { compatibilityOf } from '@perennial/domain/delivery/release/compatibility';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { siteInventories } from '@perennial/store/delivery/site/inventory';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findRelease, tag } from './find.ts';
import { compatibilitySchema } from './responses.ts';

const query = z.strictObject({ site: registerId.optional() });

export const releaseCompatibilityRoute: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/releases/:id/compatibility',
    permission: 'fleet.read',
    summary: 'Check which sites can install a release',
    description: 'Gives every reason for the sites that cannot. `site` selects one.',
    tag,
    query,
    response: list(compatibilitySchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { site } = readQuery();
      const release = await findRelease(store, scope, c.req.param('id'));
      const sites = (await everyItem((page) => store.registers.list(scope, 'sites', page))).filter(
        ({ id, installed = [] }) =>
          site === undefined ? installed.some((one) => one.product === release.product) : id === site,
      );
      if (site !== undefined && sites.length === 0) throw notFound(msg('site.notFound', { site }));
      const inventoryOf = await siteInventories(store, scope, now());
      const items = sites.map((one) => {
        const findings = compatibilityOf(release, inventoryOf(one));
        return { site: one.id, compatible: findings.every(({ level }) => level !== 'error'), findings };
      });
      return respond({ items });
    },
  });
};
