import { productId } from '@perennial/domain/customers/register/id';
import { releaseKinds, releaseStates } from '@perennial/domain/delivery/release/rules';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findRelease, tag } from './find.ts';
import { withOwnFixes } from './fixes.ts';
import { releaseDetailSchema, releaseSchema } from './responses.ts';
import { componentsSince } from './sbom.ts';

const query = z.strictObject({
  product: productId.optional(),
  kind: z.enum(releaseKinds).optional(),
  state: z.enum(releaseStates).optional(),
});

export const readReleaseRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/releases',
    permission: 'release.read',
    summary: 'List releases by product, newest version first',
    tag,
    query,
    response: list(releaseSchema),
    handle: async (c, { readQuery, respond }) => {
      const { product, kind, state } = readQuery();
      const items = await store.releases.list(c.var.scope, {
        ...(product === undefined ? {} : { product }),
        ...(kind === undefined ? {} : { kind }),
        ...(state === undefined ? {} : { state }),
      });
      return respond({ items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/releases/:id',
    record: 'release/:id',
    permission: 'release.read',
    summary: 'Get a release',
    description: 'The id is like `erp@1.3.0`. `components` compares it with the previous release.',
    tag,
    response: releaseDetailSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const release = await findRelease(store, scope, c.req.param('id'));
      const components = await componentsSince(store, scope, release);
      return respond({
        ...(await withOwnFixes(store, scope, release)),
        ...(components ? { components } : {}),
      });
    },
  });
};
