import { productId } from '@perennial/domain/customers/register/id';
import { registerId } from '@perennial/domain/customers/register/schema';
import { isDrift } from '@perennial/domain/delivery/fleet/versions';
import { rule } from '@perennial/domain/input/rule';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { fleetPage } from '@perennial/store/delivery/site/fleet';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { fleetSiteSchema } from './responses.ts';

const query = z.strictObject({
  customer: registerId.optional(),
  product: productId.optional(),
  drift: z.enum(['true', 'false'], rule('input.trueOnly')).default('false'),
  limit: z.coerce.number().int().min(1).max(500).default(200).describe('Sites per page'),
  cursor: z.string().max(300).optional(),
});

export const fleetVersionsRoute: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/fleet',
    permission: 'fleet.read',
    summary: 'Compare installed versions with the version plan',
    description: 'Each difference has a ticket. A page may be empty even if more follow.',
    tag: 'Fleet',
    query,
    response: page(fleetSiteSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { customer, product, drift, limit, cursor } = readQuery();
      const page = {
        limit,
        ...(customer === undefined ? {} : { customer }),
        ...(cursor === undefined ? {} : { cursor }),
      };
      const [{ items, ...more }, tickets] = await Promise.all([
        fleetPage(store, scope, page, now()),
        store.drifts.ofTenant(scope.tenant),
      ]);
      const ticketOf = new Map(
        tickets.flatMap(({ gone, ticket, ...of }) => (gone ? [] : [[`${of.site}/${of.product}`, ticket]])),
      );
      return respond({
        items: items.flatMap(({ site: { id: site, name, customer: of, ring }, versions }) =>
          versions
            .filter((one) => (product ?? one.product) === one.product && (drift === 'false' || isDrift(one)))
            .map((one) => {
              const ticket = isDrift(one) ? ticketOf.get(`${site}/${one.product}`) : undefined;
              return {
                site,
                name,
                customer: of,
                ...(ring === undefined ? {} : { ring }),
                ...one,
                ...(ticket === undefined ? {} : { ticket }),
              };
            }),
        ),
        ...more,
      });
    },
  });
};
