import { notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { entitlementsSchema } from './responses.ts';
import { entitlementsView } from './view.ts';

const query = z.strictObject({
  at: z.iso
    .datetime({ offset: true, ...rule('input.timestamp') })
    .transform((iso) => Date.parse(iso))
    .optional(),
});

export const entitlementRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/entitlements',
    permission: 'entitlement.read',
    summary: 'Get a contract’s entitlements',
    description:
      'Reserved, used and remaining units of the twelve services in the period that contains `at` (default: now). Hours are in milliseconds.',
    tag: 'Contracts',
    query,
    response: entitlementsSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { at = now() } = readQuery();
      const id = c.req.param('id');
      // Before it took effect it is shown as it will be.
      const contract =
        (await store.contracts.versionAt(scope, id, at)) ?? (await store.contracts.get(scope, id));
      if (!contract) throw notFound(msg('contract.notFound', { contract: id }));
      return respond(entitlementsView(contract, at, await store.entitlements.use(scope, contract, at)));
    },
  });
};
