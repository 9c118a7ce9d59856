import { registerId, type Site, type VersionPlan } from '@perennial/domain/customers/register/schema';
import { versionPlan } from '@perennial/domain/delivery/fleet/plan';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { fleetPlanEntrySchema } from './responses.ts';

const query = z.strictObject({ customer: registerId.optional() });

export const versionPlanRoute: Routes = (app, { store: { registers }, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/fleet/plan',
    permission: 'fleet.read',
    summary: 'Get the version plan',
    description: 'For one customer or all, with the sites that have each version.',
    tag: 'Fleet',
    query,
    response: list(fleetPlanEntrySchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { customer } = readQuery();
      const where = customer === undefined ? {} : { where: { customer } };
      const [sites, plans] = await Promise.all([
        everyItem<Site>((page) => registers.list(scope, 'sites', { ...page, ...where })),
        everyItem<VersionPlan>((page) => registers.list(scope, 'version-plans', { ...page, ...where })),
      ]);
      return respond({ items: versionPlan(sites, plans, now()) });
    },
  });
};
